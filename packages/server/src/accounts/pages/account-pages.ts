import { Hono } from "hono";
import type { Context, Env } from "hono";
import { bodyLimit } from "hono/body-limit";
import * as v from "valibot";
import { setMailChoice, mailChoices, readMailChoice } from "../../mail/mail-tables.ts";
import { malformedFormMessage, parseForm } from "../../parse-form.ts";
import { sendError, createTooLargeResponse } from "../../error-responses.ts";
import { isSameOrigin } from "../../security/same-site.ts";
import { AccountError } from "../account-error.ts";
import { tokenScopes } from "../actor.ts";
import type { Actor } from "../actor.ts";
import { createApiToken, listApiTokens, revokeApiToken } from "../api-tokens.ts";
import { exportPerson } from "../../personal-data/personal-rows.ts";
import { readWork } from "../../saved-work/saved-work.ts";
import { listShares } from "../../tracks/shares.ts";
import { addTrackRoutes } from "../../tracks/track-routes.ts";
import { renderAccountPage } from "./account-templates.ts";
import { addPeopleRoutes } from "./people-pages.ts";
import { signInPages } from "./sign-in-pages.ts";
import { addWorkRoutes, maxUpdateBytes, workPath } from "./work-routes.ts";
import {
  readForm,
  redirectWithCookies,
  sendDataExport,
  withAttemptLimits,
  nameField,
  password,
  renderPage,
  withActor,
} from "./page-helpers.ts";
import type { AccountPageOptions } from "./page-helpers.ts";

/** Large enough for a bulk invitation. */
const maxFormBytes = 64 * 1024;
const tokenForm = v.object({
  name: nameField,
  scope: v.picklist(tokenScopes),
  days: v.optional(v.pipe(v.picklist(["30", "90", "365"]), v.transform(Number))),
});
const passwordForm = v.object({ current: password, next: password });
const mailForm = v.object({ choice: v.picklist(mailChoices) });

/** The sign-in, account, and people pages. They all work without JavaScript. */
export function createAccountPages(options: AccountPageOptions): Hono {
  const pages = new Hono();
  const paths = [
    "/sign-in/*",
    "/sign-out/",
    "/invitation/",
    "/new-password/",
    "/forgotten-password/",
    "/account/*",
    "/people/*",
  ];
  const limitBody = (maxSize: number) =>
    bodyLimit({ maxSize, onError: (context) => sendError(context, createTooLargeResponse(maxSize), options.theme) });
  const [limitForm, limitWork] = [limitBody(maxFormBytes), limitBody(maxUpdateBytes)];
  for (const path of paths) {
    pages.use(path, (context: Context<Env, string>, next) =>
      (context.req.path === workPath ? limitWork : limitForm)(context, next),
    );
    pages.use(path, async (context: Context, next) => {
      if (!isSameOrigin(context.req.raw, options.publicUrl)) {
        return context.text(
          `This request came from another site. Open the handbook at ${options.publicUrl}/ (FIELDBOOK_URL).\n`,
          403,
        );
      }
      if (context.req.method === "POST" && (await parseForm(context)) === undefined)
        return context.text(`${malformedFormMessage}\n`, 400);
      return next();
    });
  }
  signInPages(pages, options);
  profileRoutes(pages, options);
  preferenceRoutes(pages, options);
  addWorkRoutes(pages, options);
  addTrackRoutes(pages, options);
  addPeopleRoutes(pages, options);
  return pages;
}

function profileRoutes(pages: Hono, options: AccountPageOptions): void {
  const { store, accounts, mailer } = options;
  const renderOverview = async (
    context: Context,
    actor: Actor,
    newToken?: string,
    errorMessage?: string,
  ): Promise<Response> => {
    const sessions = await accounts.listSessions(actor);
    const tokens = await listApiTokens(store, actor);
    const session = await accounts.findSessionId(context.req.raw.headers);
    const mail = mailer.sendsMail ? await readMailChoice(store, actor.id) : undefined;
    const work = await readWork(store, actor.id);
    const shares = await listShares(store, options.tracks, actor.id);
    const page = renderAccountPage({ actor, sessions, session, tokens, work, shares, newToken, errorMessage, mail });
    return renderPage(context, options, "My account", page, errorMessage === undefined ? 200 : 400, actor);
  };
  pages.get(
    "/account/",
    withActor(options, (context, actor) => renderOverview(context, actor)),
  );
  pages.post(
    "/account/password",
    withActor(options, (context, actor) =>
      withAttemptLimits(context, options, actor.id, async () => {
        const parsed = await readForm(context, passwordForm);
        if (!parsed.success) return context.text("Enter the current password and a new one.\n", 400);
        const { current, next } = parsed.output;
        try {
          const headers = await accounts.changePassword(actor, current, next, context.req.raw.headers);
          return redirectWithCookies(context, headers, "/account/");
        } catch (error) {
          if (!(error instanceof AccountError)) throw error;
          return renderOverview(context, actor, undefined, error.message);
        }
      }),
    ),
  );
  pages.post(
    "/account/sessions/:id/revoke",
    withActor(options, async (context, actor) => {
      await accounts.revokeSession(actor, context.req.param("id") ?? "");
      return context.redirect("/account/", 303);
    }),
  );
  pages.post(
    "/account/tokens",
    withActor(options, async (context, actor) => {
      const parsed = await readForm(context, tokenForm);
      if (!parsed.success) return context.text("A token needs a name and a scope: read, write, or manage.\n", 400);
      try {
        return await renderOverview(context, actor, await createApiToken(store, actor, parsed.output));
      } catch (error) {
        if (!(error instanceof AccountError)) throw error;
        return renderOverview(context, actor, undefined, error.message);
      }
    }),
  );
  pages.post(
    "/account/tokens/:id/revoke",
    withActor(options, async (context, actor) => {
      await revokeApiToken(store, actor, context.req.param("id") ?? "");
      return context.redirect("/account/", 303);
    }),
  );
}

/** Email preferences and data export. */
function preferenceRoutes(pages: Hono, options: AccountPageOptions): void {
  const { store } = options;
  pages.get(
    "/account/data.json",
    withActor(options, async (context, actor) => sendDataExport(context, await exportPerson(store, actor.id))),
  );
  pages.post(
    "/account/mail",
    withActor(options, async (context, actor) => {
      const parsed = await readForm(context, mailForm);
      if (!parsed.success) return context.text("Choose everything, mentions, or nothing.\n", 400);
      await setMailChoice(store, actor, parsed.output.choice);
      return context.redirect("/account/", 303);
    }),
  );
}
