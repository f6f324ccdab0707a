import type { SavedWork, WorkFormatHeader } from "@fieldbook/content/browser";
import { canMergeWork } from "@fieldbook/content/browser";
import type { Context, Hono } from "hono";
import * as v from "valibot";
import { readWork, saveWork, setKeepsNumbers } from "../../saved-work/saved-work.ts";
import { readForm, withActor } from "./page-helpers.ts";
import type { AccountPageOptions } from "./page-helpers.ts";

export const workPath = "/account/work";

/** Browsers send their changes in batches that stay under these limits. */
export const maxUpdateBytes = 1024 * 1024;
const maxChanges = 1_000;

const time = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const lineage = v.pipe(v.string(), v.regex(/^[\w: ]{0,600}$/));
const change = v.object({
  key: v.string(),
  value: v.nullable(v.string()),
  changedAt: time,
  replaces: time,
  lineage,
  replacesLineage: lineage,
});
const update = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ account: v.string(), changes: v.pipe(v.array(change), v.maxLength(maxChanges)) }),
);
const numbersForm = v.object({ numbers: v.picklist(["account", "browser"]) });

const formatHeader: WorkFormatHeader = "Fieldbook-Work-Format";

/** An outdated page's changes are still saved, since they're conditional. To the page, the response was lost. */
function sendWork(context: Context, saved: SavedWork): Response {
  const headers = { "Cache-Control": "no-store" };
  return canMergeWork(context.req.header(formatHeader), saved.items)
    ? context.json(saved, 200, headers)
    : context.text("This page is too old to merge the work in your account. Reload it.\n", 409, headers);
}

/** A user's saved work. These routes need that user's session, and no route takes another user's ID. */
export function addWorkRoutes(pages: Hono, options: AccountPageOptions): void {
  const { store } = options;
  pages.get(
    workPath,
    withActor(options, async (context, actor) => sendWork(context, await readWork(store, actor.id))),
  );
  pages.patch(
    workPath,
    withActor(options, async (context, actor) => {
      const parsed = v.safeParse(update, await context.req.text(), { abortEarly: true });
      if (!parsed.success) {
        const [issue] = parsed.issues;
        return context.text(`Invalid ${v.getDotPath(issue) ?? "body"}: ${issue.message.slice(0, 200)}\n`, 400);
      }
      // Someone else may have signed in since the page was opened.
      const changes = parsed.output.account === actor.id ? parsed.output.changes : [];
      return sendWork(context, await saveWork(store, actor.id, changes));
    }),
  );
  pages.post(
    "/account/numbers",
    withActor(options, async (context, actor) => {
      const parsed = await readForm(context, numbersForm);
      if (!parsed.success) return context.text("Choose where to keep your numbers: account or browser.\n", 400);
      await setKeepsNumbers(store, actor.id, parsed.output.numbers === "account");
      return context.redirect("/account/#your-work", 303);
    }),
  );
}
