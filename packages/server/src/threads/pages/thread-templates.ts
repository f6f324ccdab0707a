import { describeState, kindNames } from "@fieldbook/content/discussion";
import type { Thread, ThreadEvent } from "@fieldbook/content/discussion";
import type { Actor } from "../../accounts/actor.ts";
import { describeEvent } from "../describe-event.ts";
import { canDeleteThread, canPost, canResolve } from "../permissions.ts";
import { findQuote } from "../suggestions.ts";
import { markup } from "./html.ts";
import type { Html } from "./html.ts";
import {
  replyLabel,
  renderAuthorField,
  renderBodyField,
  isOwnPage,
  renderChapterLink,
  renderKeyField,
  labels,
  formatTime,
  getThreadTitle,
  renderErrorNotice,
} from "./templates.ts";
import type { ChapterTitles, SubmittedValues } from "./templates.ts";

export interface ThreadView {
  /** The thread's location and any dispute. */
  readonly subjects: Html;
  readonly titles: ChapterTitles;
  /** Whether the current user follows it. */
  readonly follows: boolean;
  readonly thread: Thread;
  readonly events: readonly ThreadEvent[];
}

/** Renders the part above the posts. */
export function renderThreadHeader({ thread, subjects, titles }: ThreadView): Html {
  const quote = findQuote(thread.anchor);
  return markup`<h1 dir="auto">${getThreadTitle(thread)}</h1>
    <p class="threads-muted">
      ${kindNames[thread.kind]} ·
      ${describeState(thread)}${thread.option !== undefined && markup`: <bdi>${thread.option}</bdi>`}${thread.lens !== null && !isOwnPage(thread.chapter) && markup` · ${labels.lens}: ${thread.lens}`}${
        thread.chapter !== "" && markup` · ${renderChapterLink(thread.chapter, titles)}`
      }
      · <a href="/feeds/threads/${thread.id}.atom">Atom</a>
    </p>
    ${quote !== undefined && markup`<blockquote dir="auto">${quote}</blockquote>`} ${subjects} `;
}

/** Renders the thread's state changes. */
export const renderEventItems = (events: readonly ThreadEvent[]): Html =>
  markup`${events.map(
    (event) =>
      markup`<p class="threads-muted">${describeEvent(event)} by <bdi>${event.person.name}</bdi>${
        event.reason !== "" && markup`: <bdi>${event.reason}</bdi>`
      } · ${formatTime(event.at)}</p>`,
  )}`;

function renderStateButtons({ kind, state, outcome }: Thread): Html {
  if (kind !== "decision" || outcome !== undefined) {
    return markup`<input type="hidden" name="state" value="${state === "open" ? "resolved" : "open"}" />
      <button>${state === "open" ? "Resolve" : "Reopen"}</button>`;
  }
  // Enter presses a form's first button. Disabling that keeps a reason for rejecting from accepting the decision.
  return markup`<input type="submit" disabled hidden />
    <button name="outcome" value="accepted">Accept</button> <button name="outcome" value="rejected">Reject</button>
    ${state === "resolved" && markup`<button name="state" value="open">Reopen</button>`}`;
}

/** Says what accepting a decision would record. */
function renderOptionNote({ kind, outcome, option }: Thread): Html {
  if (kind !== "decision" || outcome !== undefined) return markup``;
  return option === undefined
    ? markup`<p>Accepting this records no option, because it isn't a memo that names exactly one.</p>`
    : markup`<p>Accepting this records the option <strong><bdi>${option}</bdi></strong>.</p>`;
}

/** Renders the controls for resolving and deleting a thread. */
export function renderThreadTools(thread: Thread, actor: Actor | undefined): Html {
  if (actor === undefined) return markup``;
  const resolveForm = markup`${renderOptionNote(thread)}<form class="threads-filter" method="post" action="/threads/${thread.id}/state">
      <input type="hidden" name="version" value="${thread.version}" />
      <label>${labels.reason}<input name="reason" maxlength="1000"${thread.kind === "counterexample" && markup` required`} /></label>
      ${renderStateButtons(thread)}
    </form>`;
  const deleteForm = markup`<details>
      <summary>Delete this thread</summary>
      <form class="threads-form" method="post" action="/threads/${thread.id}/delete">
        <p>This deletes all its posts, including other people's. It can't be undone.</p>
        <input type="hidden" name="version" value="${thread.version}" />
        <button>Delete the thread permanently</button>
      </form>
    </details>`;
  return markup`${canResolve(actor, { authorId: thread.author.id, kind: thread.kind }) && resolveForm}
    ${canDeleteThread(actor) && deleteForm}`;
}

/**
 * Renders the part below the posts: state changes and the user's actions.
 *
 * @param controls More controls for the reply form.
 */
export function renderThreadFooter(
  { thread, events, follows }: ThreadView,
  actor: Actor | undefined,
  submitted: SubmittedValues = {},
  formError?: string,
  controls?: Html,
): Html {
  return markup`${renderEventItems(events)}
    ${renderErrorNotice(formError)}
    ${
      actor !== undefined &&
      canPost(actor) &&
      markup`<form class="threads-form" method="post" action="/threads/${thread.id}/posts">
        ${renderKeyField(submitted)}${renderAuthorField(actor)}
        ${renderBodyField(submitted["body"], replyLabel)}<div class="threads-row"><button>Post</button>${controls}</div>
      </form>`
    }
    ${
      actor !== undefined &&
      markup`<form class="threads-row" method="post" action="/threads/${thread.id}/subscription">
        <input type="hidden" name="active" value="${follows ? 0 : 1}" />
        <button>${follows ? "Unfollow" : "Follow"}</button>
        <span class="threads-muted">${follows ? "You're notified of new posts." : "You aren't notified of new posts."}</span>
      </form>`
    }
    ${renderThreadTools(thread, actor)}`;
}
