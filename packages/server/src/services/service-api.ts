import { formatDate } from "@fieldbook/assess";
import * as v from "valibot";
import { route } from "../api/route.ts";
import type { Route } from "../api/route.ts";
import { subscriptionBody } from "../api/schemas.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { maxLinkLength, maxNoteLength } from "./validate-review.ts";
import { setFollowing } from "./followers.ts";
import { findService } from "./open-services.ts";
import type { Services } from "./open-services.ts";
import { summarizeService } from "./service-summary.ts";

const day = v.nullable(v.string());
const serviceResponse = v.strictObject({
  service: v.string(),
  owner: v.nullable(v.string()),
  standing: v.picklist(["not ready", "unknown", "ready"]),
  results: v.array(
    v.strictObject({
      item: v.string(),
      result: v.picklist(["failed", "expired", "unknown", "waived", "passed"]),
      found: v.string(),
      until: day,
      endsSoon: v.boolean(),
    }),
  ),
});
const review = v.strictObject({
  id: v.string(),
  service: v.string(),
  name: v.string(),
  signedAt: v.pipe(v.number(), v.integer()),
  records: v.string(),
});
const text = (maxLength: number) => v.pipe(v.string("expected a string"), v.maxLength(maxLength));

/** API routes for services and their reviews. */
export const serviceRoutes = (services: Services): readonly Route[] => [
  ...statusRoutes(services),
  ...reviewRoutes(services),
];

const statusRoutes = (services: Services): readonly Route[] => [
  route({
    name: "followService",
    method: "PUT",
    path: "/services/:service/subscription",
    summary: "Follows or unfollows a service: followers are notified when its evidence expires",
    needs: "reader",
    params: v.strictObject({ service: text(200) }),
    body: subscriptionBody,
    status: 200,
    response: subscriptionBody,
    handle: async ({ store, actor, params, body }) => {
      if (actor === undefined) throw new ThreadError("not-allowed", "Sign in first.");
      const { service } = findService(await services.read(), params.service);
      await setFollowing(store, actor, service, body.active);
      return { status: 200, body };
    },
  }),
  route({
    name: "listServices",
    method: "GET",
    path: "/services",
    summary: "Lists your services with their checklist results",
    needs: "reader",
    status: 200,
    response: v.strictObject({
      title: v.string(),
      day: v.string(),
      services: v.array(serviceResponse),
      problems: v.array(v.string()),
    }),
    handle: async () => {
      const snapshot = await services.read();
      const all = snapshot.services.map((report) => {
        const { service, owner, standing, findings, endsSoon } = summarizeService(report, snapshot);
        const results = findings.map((finding) => ({
          item: finding.item.id,
          result: finding.result,
          found: finding.message,
          until: finding.until === undefined ? null : formatDate(finding.until),
          endsSoon: endsSoon.includes(finding),
        }));
        return { service, owner: owner ?? null, standing, results };
      });
      const { title, now, problems } = snapshot;
      return { status: 200, body: { title, day: formatDate(now), services: all, problems } };
    },
  }),
];

const reviewRoutes = (services: Services): readonly Route[] => [
  route({
    name: "listServiceReviews",
    method: "GET",
    path: "/service-reviews",
    summary: "Lists signed service reviews with their records, oldest first",
    needs: "reader",
    query: v.strictObject({ service: v.optional(text(200)) }),
    status: 200,
    response: v.strictObject({ reviews: v.array(review) }),
    handle: async ({ query }) => ({ status: 200, body: { reviews: await services.reviews(query.service) } }),
  }),
  route({
    name: "signServiceReview",
    method: "POST",
    path: "/service-reviews",
    summary: "Signs a service review with a result for each item",
    needs: "contributor",
    body: v.strictObject({
      service: text(200),
      name: v.optional(text(200)),
      items: v.array(
        v.strictObject({
          item: text(200),
          result: v.picklist(["passed", "failed", "waived"], "expected passed, failed, or waived"),
          note: v.optional(text(maxNoteLength)),
          link: v.optional(text(maxLinkLength)),
          until: v.optional(text(40)),
        }),
      ),
    }),
    acceptsIdempotencyKey: true,
    status: 201,
    response: review,
    handle: async ({ actor, body, key }) => {
      if (actor === undefined) throw new ThreadError("not-allowed", "Sign in first.");
      return { status: 201, body: await services.sign(actor, body, key) };
    },
  }),
];
