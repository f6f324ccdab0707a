import { diffWords } from "@fieldbook/content/discussion";
import type { Dispute, LocatedThread, Thread, ThreadLocation } from "@fieldbook/content/discussion";
import * as v from "valibot";
import type { ClaimRun } from "../../counterexamples/submitted-run.ts";
import { suggestionsAuthor } from "../../accounts/actor.ts";
import type { Actor } from "../../accounts/actor.ts";
import { readLocation } from "../../anchors/read-locations.ts";
import { claimRunSchema } from "../../counterexamples/submitted-run.ts";
import type { Store } from "../../data/store.ts";
import { readEvents } from "../read-threads.ts";
import type { Subjects } from "../submit-thread.ts";
import type { SuggestedChange } from "../suggestions.ts";
import { markup } from "./html.ts";
import type { Html } from "./html.ts";
import { getThreadTitle } from "./templates.ts";

const renderDiff = (diff: ThreadLocation["diff"]): Html =>
  markup`<p class="threads-diff">
    ${diff.map(({ kind, text }) =>
      kind === "removed"
        ? markup`<del>${text}</del>`
        : kind === "added"
          ? markup`<ins>${text}</ins>`
          : markup`<span>${text}</span>`,
    )}
  </p>`;

export const renderSuggestedChange = ({ before, after }: SuggestedChange): Html =>
  markup`<p class="threads-muted">Suggested change:</p>
    ${renderDiff(diffWords(before, after))}`;

const changeMessages: Readonly<Record<ThreadLocation["changes"][number], string>> = {
  number: "A number has changed.",
  negation: "The statement may have been reversed.",
};

const confirmForm = (thread: Thread, confirmLabel: string): Html =>
  markup`<form class="threads-row" method="post" action="/threads/${thread.id}/place">
    <input type="hidden" name="version" value="${thread.version}" />
    <button name="confirm" value="1">${confirmLabel}</button>
    <button name="confirm" value="0">It doesn't belong here</button>
  </form>`;

/**
 * Describes the thread's location in the current text.
 *
 * @param isInline Whether the thread is shown inline in its chapter and needs no link.
 */
function renderLocationNote(thread: Thread, location: ThreadLocation, isInline = false): Html {
  const url = `/${location.chapter}/${location.block === null ? "" : `#${location.block}`}`;
  const show = markup`<a href="${url}">Show it on its page</a>`;
  switch (location.state) {
    case "none":
      return markup``;
    case "exact":
      return isInline ? markup`` : markup`<p class="threads-muted">${show}</p>`;
    case "moved":
      return markup`<p>The sentence has since moved${isInline ? " here." : markup`. ${show}`}</p>`;
    case "edited":
      return markup`<p>
          The text has since been edited${location.confirmed && "; the thread is still attached to it"}.
          ${location.changes.map((change) => changeMessages[change]).join(" ")} ${!isInline && show}
        </p>
        ${renderDiff(location.diff)} ${location.mayConfirm && confirmForm(thread, "Keep it here")}`;
    case "earlier text":
      return markup`<p>The text it refers to is no longer in the handbook${isInline && ":"}${!isInline && "."}</p>
        ${isInline && markup`<blockquote dir="auto">${location.oldText}</blockquote>`}
        ${location.likest !== null && renderClosestMatchNote(thread, location, location.likest)}`;
  }
}

/** Suggests the closest match for a removed sentence. */
const renderClosestMatchNote = (
  thread: Thread,
  location: ThreadLocation,
  { chapter, block }: NonNullable<ThreadLocation["likest"]>,
): Html =>
  markup`<p>This sentence is the closest match. <a href="/${chapter}/#${block}">Show it on its page</a>.</p>
    ${renderDiff(location.diff)} ${location.mayConfirm && confirmForm(thread, "Move it here")}`;

/** Lists a user's threads whose text was edited, with a diff and a confirmation form for each. */
export const renderUnconfirmedSection = (threads: readonly LocatedThread[]): Html =>
  markup`${
    threads.length > 0 &&
    markup`<h2>Text you commented on has changed</h2>
      <p>Check whether each thread still applies.</p>
      <ul class="threads-list">${threads.map(
        ({ thread, place: location }) =>
          markup`<li><a href="/threads/${thread.id}/">${getThreadTitle(thread)}</a> ${renderLocationNote(thread, location)}</li>`,
      )}</ul>
      <h2>Posts and changes</h2>`
  }`;

/** Formats parameter values as in URLs and on the command line. */
const formatValues = ({ values }: ClaimRun): readonly (readonly [name: string, value: string])[] =>
  Object.entries(values).map(([name, value]) => [
    name,
    value === true ? "on" : value === false ? "off" : String(value),
  ]);

/** Returns the URL that opens a claim's run in its chapter. */
function buildRunUrl(chapter: string, run: ClaimRun): string {
  const { claim, side, seed } = run;
  const query = new URLSearchParams({ claim });
  if (side === "control") query.set("side", side);
  query.set("seed", String(seed));
  for (const [name, value] of formatValues(run)) query.set(name, value);
  return `/${chapter}/?${query.toString()}#claim-${claim}`;
}

/** Describes a counterexample's result and links to its run. */
export function renderDisputeNote(thread: Thread, dispute: Dispute, run: ClaimRun | undefined): Html {
  const subject = dispute.claim === null ? `the lab's ${dispute.system ?? "system"}` : `the claim "${dispute.claim}"`;
  const summary = dispute.reproduced
    ? `The replayed run contradicts ${subject}`
    : `It contradicted ${subject}, but the latest replay didn't`;
  const state =
    thread.state === "open"
      ? markup`. Until this is resolved, it's marked as <strong>disputed</strong>.`
      : ". The dispute is resolved.";
  return markup`<p>${summary}${state}</p>
    <p>${dispute.message}</p>
    ${run !== undefined && renderRunNote(thread.chapter, run)}
    ${dispute.system !== null && markup`<p><a href="/lab/${dispute.system}/#thread=${thread.id}">Run it in the lab</a></p>`}`;
}

const renderRunNote = (chapter: string, run: ClaimRun): Html =>
  markup`<details>
      <summary>Seed ${run.seed} and parameters</summary>
      <p>${formatValues(run)
        .map(([name, value]) => `${name} ${value}`)
        .join(", ")}</p>
    </details>
    <p><a href="${buildRunUrl(chapter, run)}">Run it in the chapter</a></p>`;

/** Whether a thread closed because its own suggestion changed the text, so nobody has to confirm where it belongs. */
const wasApplied = async (store: Store, { id, state }: Thread): Promise<boolean> =>
  state === "resolved" && (await readEvents(store.db, id)).at(-1)?.person.id === suggestionsAuthor.id;

/**
 * Describes a thread's subject, its current location, and any dispute.
 *
 * @param isInline Whether the thread is shown inline in its chapter, where the claim is already visible.
 */
export async function renderSubjectNotes(
  store: Store,
  { resolver, counterexamples }: Subjects,
  thread: Thread,
  actor: Actor | undefined,
  isInline = false,
): Promise<Html> {
  const found = await readLocation(store, resolver?.text, thread, actor);
  const location = { ...found, mayConfirm: found.mayConfirm && !(await wasApplied(store, thread)) };
  // Only counterexamples can dispute a claim.
  const dispute = thread.kind === "counterexample" ? await counterexamples?.findDispute(thread.id) : undefined;
  const run = v.safeParse(claimRunSchema, thread.run);
  const note =
    dispute === undefined ? undefined : renderDisputeNote(thread, dispute, run.success ? run.output : undefined);
  const claim = resolver?.text.claims.get(location.claim ?? "");
  return markup`${claim !== undefined && !isInline && markup`<blockquote>${claim}</blockquote>`} ${renderLocationNote(thread, location, isInline)} ${note}`;
}
