import { getLeadTableUrl, getSharingUrl } from "@fieldbook/content/progress";
import type { PublishedTrack } from "@fieldbook/content/progress";
import type { Context, Hono } from "hono";
import * as v from "valibot";
import type { Actor } from "../accounts/actor.ts";
import { linkScriptPath } from "../accounts/pages/link-script.ts";
import { readForm, renderPage, withActor } from "../accounts/pages/page-helpers.ts";
import type { AccountPageOptions } from "../accounts/pages/page-helpers.ts";
import { sendPage } from "../threads/pages/layout.ts";
import { renderMessagePage } from "../threads/pages/templates.ts";
import { readSharedProgress } from "./shared-progress.ts";
import { isNamedAsLead, readSharing, startSharing, stopSharing } from "./shares.ts";
import { renderLeadPage, tableStyleSheet } from "./track-templates.ts";

const stylesheet = "/tracks/table.css";
const sharingForm = v.object({ action: v.picklist(["share", "stop"]), lead: v.string(), account: v.string() });
const stopForm = v.object({ track: v.string(), lead: v.string() });

const unconfirmedLead =
  "This track names your address as a lead, but your address isn't confirmed yet. Ask an owner to confirm it on your page under People. Until then, nobody can share with you.";

type TrackHandler = (context: Context, actor: Actor, track: PublishedTrack) => Promise<Response>;

/** Sharing, and the lead's table. These routes need a session, and a role makes no difference to them. */
export function addTrackRoutes(pages: Hono, options: AccountPageOptions): void {
  const { store, tracks, theme, publicUrl } = options;
  const withTrack = (handle: TrackHandler) =>
    withActor(options, async (context, actor) => {
      const track = tracks.find(({ id }) => id === context.req.param("id"));
      if (track !== undefined) return handle(context, actor, track);
      return renderPage(
        context,
        options,
        "Track",
        renderMessagePage("Not found", "There's no such track."),
        404,
        actor,
      );
    });
  pages.get(stylesheet, (context) => context.body(tableStyleSheet, 200, { "Content-Type": "text/css; charset=utf-8" }));
  pages.get(
    getLeadTableUrl(":id"),
    withTrack(async (context, actor, track) => {
      const learners = await readSharedProgress(store, track, actor.id);
      if (learners === undefined) {
        const isNamed = await isNamedAsLead(store, track, actor.id);
        const reason = isNamed
          ? unconfirmedLead
          : "Only this track's leads can see the progress that's shared with them.";
        return renderPage(context, options, track.title, renderMessagePage("No access", reason), 403, actor);
      }
      const layout = { title: `Shared with you: ${track.title}`, theme, actor, script: linkScriptPath, stylesheet };
      return sendPage(context, layout, renderLeadPage(track, learners, publicUrl));
    }),
  );
  pages.get(
    getSharingUrl(":id"),
    withTrack(async (context, actor, track) => context.json(await readSharing(store, track, actor.id))),
  );
  pages.post(
    getSharingUrl(":id"),
    withTrack(async (context, actor, track) => {
      const parsed = await readForm(context, sharingForm);
      if (!parsed.success) return context.text("Send an action (share or stop), a lead, and your account.\n", 400);
      const { action, lead, account } = parsed.output;
      if (account !== actor.id) return context.text("Someone else has signed in since. Reload the page.\n", 409);
      if (action === "share") await startSharing(store, track, actor.id, lead);
      else await stopSharing(store, track.id, actor.id, lead);
      return context.json(await readSharing(store, track, actor.id));
    }),
  );
  pages.post(
    "/account/shares/stop",
    withActor(options, async (context, actor) => {
      const parsed = await readForm(context, stopForm);
      if (!parsed.success) return context.text("Choose the track and the lead to stop sharing with.\n", 400);
      await stopSharing(store, parsed.output.track, actor.id, parsed.output.lead);
      return context.redirect("/account/#your-work", 303);
    }),
  );
}
