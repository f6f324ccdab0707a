import { Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import type { Store } from "../data/store.ts";
import type { ServicePagesOptions } from "../discussion.ts";
import { sendError, createTooLargeResponse } from "../error-responses.ts";
import { markup } from "../threads/pages/html.ts";
import { createErrorHandler, page, readForm } from "../threads/pages/page.ts";
import type { PageOptions, PageRequest } from "../threads/pages/page.ts";
import { canPost, requireActor } from "../threads/permissions.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { validateItem } from "./validate-review.ts";
import { renderFollowSection } from "./expiration-pages.ts";
import { followRoutes, listFollowedServices } from "./expiration-routes.ts";
import { findService } from "./open-services.ts";
import type { Services } from "./open-services.ts";
import { readItems, renderReviewPage, renderReviewsSection, renderSignedReviewPage } from "./review-pages.ts";
import type { ReviewForm } from "./review-pages.ts";
import { getServiceUrl, readView, renderServicePage, renderServicesPage } from "./service-pages.ts";
import { serviceStyle } from "./service-style.ts";
import { summarizeService } from "./service-summary.ts";

interface RouteOptions extends ServicePagesOptions {
  readonly services: Services;
  readonly store: Store;
}

const getFeedUrl = (service: string): string => `/feeds/services/${encodeURIComponent(service)}.atom`;

const maxFormBytes = 256 * 1024;
const assets = { stylesheet: "/services/style.css", script: "/services/copy.js" };

/** `/services/`: the service list, service pages, and reviews. */
export function createServicePages({ services, store, publicUrl, hasAccounts, onError, ...rest }: RouteOptions): Hono {
  const pages = new Hono();
  pages.onError(createErrorHandler({ store, theme: rest.theme, onError }));
  const options = { ...rest, ...assets };
  const serveAsset = (path: string, text: string, type: string): void => {
    pages.get(path, (context) => {
      context.header("Cache-Control", "no-cache");
      return context.body(text, 200, { "Content-Type": `${type}; charset=utf-8` });
    });
  };
  serveAsset(assets.stylesheet, serviceStyle, "text/css");
  serveAsset(assets.script, copyScript, "text/javascript");
  pages.get(
    "/services/",
    page(options, async ({ show }) => {
      const snapshot = await services.read();
      return show(snapshot.title, renderServicesPage(snapshot));
    }),
  );
  pages.get(
    "/services/:service/",
    page(options, async ({ context, actor, show }) => {
      const snapshot = await services.read();
      const summary = summarizeService(findService(snapshot, context.req.param("service") ?? ""), snapshot);
      const lens = readView(context.req.query("lens"));
      const site = publicUrl ?? new URL(context.req.url).origin;
      const reviews = await services.reviews(summary.service);
      const view = { summary, snapshot, activeView: lens, site, chapterByClaim: services.chapterByClaim };
      const canReview = actor !== undefined && canPost(actor);
      const follows =
        hasAccounts && actor !== undefined && (await listFollowedServices(store, services, actor)).has(summary.service);
      const extra = markup`${renderReviewsSection(summary.service, reviews, canReview)}${
        hasAccounts && actor !== undefined && renderFollowSection(summary.service, follows)
      }`;
      return show(summary.service, renderServicePage(view, extra), 200, getFeedUrl(summary.service));
    }),
  );
  const onTooLarge: Parameters<typeof bodyLimit>[0]["onError"] = (context) =>
    sendError(context, createTooLargeResponse(maxFormBytes), rest.theme);
  pages.post("/services/*", bodyLimit({ maxSize: maxFormBytes, onError: onTooLarge }));
  reviewRoutes(pages, options, services);
  followRoutes(pages, store, options, services);
  return pages;
}

function reviewRoutes(pages: Hono, options: PageOptions, services: Services): void {
  /** Builds the review form for the service in the URL. */
  const loadReviewForm = async ({ context, actor }: PageRequest): Promise<ReviewForm> => {
    const snapshot = await services.read();
    const summary = summarizeService(findService(snapshot, context.req.param("service") ?? ""), snapshot);
    return { summary, actor: requireActor(actor), now: snapshot.now };
  };
  pages.get("/services/reviews.jsonl", async (context) => {
    const actor = await options.identify(context.req.raw);
    if (actor === undefined && !options.allowAnonymousReads) return context.text("Sign in first.\n", 401);
    context.header("Cache-Control", "no-store");
    return context.body(await services.exportRecords(), 200, {
      "Content-Type": "application/jsonl; charset=utf-8",
      "Content-Disposition": 'attachment; filename="reviews.jsonl"',
    });
  });
  pages.get(
    "/services/:service/review/",
    page(
      options,
      async (request) => {
        const form = await loadReviewForm(request);
        return request.show(`Review of ${form.summary.service}`, renderReviewPage(form));
      },
      "contributor",
    ),
  );
  pages.post(
    "/services/:service/review/",
    page(options, async (request) => {
      const form = await loadReviewForm(request);
      const { service, findings } = form.summary;
      const submitted = await readForm(request.context);
      const items = readItems(submitted, findings);
      const redisplayForm = (formError: string): Response =>
        request.show(`Review of ${service}`, renderReviewPage({ ...form, submitted, formError }), 400);
      const invalidCount = items.filter((line) => validateItem(line, form.now) !== undefined).length;
      if (invalidCount > 0)
        return redisplayForm(
          `The review wasn't signed: ${invalidCount === 1 ? "1 item needs" : `${invalidCount} items need`} fixing.`,
        );
      try {
        const review = { service, items, name: submitted["name"] };
        const { id } = await services.sign(form.actor, review, submitted["key"]);
        return request.context.redirect(`${getServiceUrl(service)}reviews/${id}/`, 303);
      } catch (error) {
        if (!(error instanceof ThreadError) || error.problem !== "invalid") throw error;
        return redisplayForm(error.message);
      }
    }),
  );
  pages.get(
    "/services/:service/reviews/:id/",
    page(options, async ({ context, show }) => {
      const reviews = await services.reviews(context.req.param("service") ?? "");
      const review = reviews.find(({ id }) => id === context.req.param("id"));
      if (review === undefined) throw new ThreadError("not-found", "Review not found.");
      const { services: all } = await services.read();
      const titles = new Map(
        all.flatMap(({ findings }) => findings.map(({ item }) => [item.id, item.description] as const)),
      );
      return show(`Review of ${review.service}`, renderSignedReviewPage(review, titles));
    }),
  );
}

/** Enables the button that copies a service's tasks. Without JavaScript, users copy them by hand. */
const copyScript = `const button = document.querySelector("button[data-copy]");
const field = document.querySelector("[data-copied]");
if (button !== null && field !== null && navigator.clipboard !== undefined) {
  button.hidden = false;
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(field.value);
      button.textContent = "Copied";
    } catch {
      field.select();
    }
  });
}
`;
