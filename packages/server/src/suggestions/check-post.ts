/** Checks a suggestion that's sent from a thread's own page, whose forms don't use JavaScript. */
import { extractSuggestionWithTabs, toPlainComment } from "@fieldbook/content/discussion";
import { createHash } from "node:crypto";
import type { Store } from "../data/store.ts";
import { markup } from "../threads/pages/html.ts";
import type { Html } from "../threads/pages/html.ts";
import type { SubmittedValues } from "../threads/pages/templates.ts";
import { readThread } from "../threads/read-threads.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { findEditUrl, findQuote, findSuggestedChange } from "../threads/suggestions.ts";
import { locateThread } from "./quote-location.ts";

/** The text to post, or else the reason that it wasn't posted and the controls that offer a way forward. */
export type CheckedPost = { readonly body: string } | { readonly problem: string; readonly controls: Html };

/** A rejected suggestion goes through if it's sent again, because an editor can still apply it by hand. */
export async function checkPost(
  store: Store,
  { resolver, planner }: Subjects,
  threadId: string,
  body: string,
  { comment, rejected }: SubmittedValues,
): Promise<CheckedPost> {
  if (comment !== undefined) return { body: toPlainComment(body) };
  const suggestion = extractSuggestionWithTabs(body);
  if (suggestion === undefined || resolver === undefined || planner === undefined) return { body };
  const hash = createHash("sha256").update(suggestion).digest("base64url");
  const thread = await readThread(store.db, threadId);
  if (hash === rejected || findSuggestedChange(findQuote(thread.anchor), body) === undefined) return { body };
  const plan = await planner.plan(await locateThread(store, resolver.text, thread), suggestion);
  if (!("problem" in plan)) return { body };
  const editUrl = await findEditUrl(store, resolver.text, threadId);
  return {
    problem: `This can't be applied automatically. ${plan.problem} Nothing was sent. Change it, or post it as a comment. If you send it again as it is, an editor will have to make the change by hand.`,
    controls: markup`<input type="hidden" name="rejected" value="${hash}" />
      <button name="comment" value="1">Post as a comment</button>
      ${editUrl !== undefined && markup`<a href="${editUrl}" target="_blank">Edit page</a>`}`,
  };
}
