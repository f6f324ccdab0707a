import {
  describeState,
  extractSuggestion,
  kindNames,
  lenses,
  maxBodyLength,
  maxTitleLength,
  threadKinds,
  threadStates,
} from "@fieldbook/content/discussion";
import type { Post, PostVersion, Thread } from "@fieldbook/content/discussion";
import { randomUUID } from "node:crypto";
import type { Actor } from "../../accounts/actor.ts";
import type { BuildNotice } from "../../edition/build-status.ts";
import type { ThreadCounts, ThreadFilter, ThreadPage } from "../read-threads.ts";
import { canPost } from "../permissions.ts";
import { describeStateChange } from "../notifications.ts";
import { sanitizeName } from "../sanitize-name.ts";
import type { NotificationDetails } from "../notifications.ts";
import type { NotificationLevel } from "../chapter-followers.ts";
import { markup } from "./html.ts";
import type { Html } from "./html.ts";
import { resubmitScriptPath } from "./resubmit-script.ts";

/** Formats a time as "2026-11-23 16:25 UTC". */
export function formatTime(at: number): Html {
  const iso = new Date(at).toISOString();
  return markup`<time datetime="${iso}">${iso.slice(0, 10)} ${iso.slice(11, 16)} UTC</time>`;
}

/** Form labels for API fields. */
export const labels = {
  kind: "Kind",
  state: "State",
  lens: "Audience",
  chapter: "Chapter",
  title: "Title",
  body: "Text",
  reason: "Reason",
  text: "Search",
} as const;
export const replyLabel = "Your reply";

/** Returns the label for an API field, or for the whole form if `field` is undefined. */
export const getLabel = (field: string | null | undefined): string =>
  (labels as Readonly<Record<string, string>>)[field ?? ""] ?? "The form";

const formatPostCount = (count: number): string => (count === 1 ? "1 post" : `${count} posts`);
export const getThreadTitle = ({ title, kind, chapter }: Thread): string =>
  title ?? `${kindNames[kind]}${chapter === "" ? "" : ` on ${chapter}`}`;

const renderOptions = (
  values: readonly (readonly [value: string, name: string])[],
  selected: string | undefined | null,
): readonly Html[] =>
  values.map(([value, name]) =>
    value === (selected ?? "")
      ? markup`<option value="${value}" selected>${name}</option>`
      : markup`<option value="${value}">${name}</option>`,
  );

/** Chapter titles by ID. */
export type ChapterTitles = ReadonlyMap<string, string>;

/** Whether an ID is that of an edition's ordinary page, which isn't a chapter and has no tabs for audiences. */
export const isOwnPage = (id: string): boolean => id.startsWith("pages/");

/** A removed chapter has no title, so derive one from an ID such as "operate/tail-latency". */
function formatChapterName(chapter: string, titles: ChapterTitles): string {
  // A deleted page's ID gets a suffix when another page takes its name.
  const name = chapter.replaceAll(/^.*\/|-deleted-[\da-f-]{36}$/g, "").replaceAll("-", " ");
  return titles.get(chapter) ?? `“${name}”, a ${isOwnPage(chapter) ? "page" : "chapter"} that no longer exists`;
}

/** Links to a chapter. A removed one is only named. A site that was built without its text has no titles at all. */
export const renderChapterLink = (chapter: string, titles: ChapterTitles): Html =>
  titles.has(chapter) || titles.size === 0
    ? markup`<a href="/${chapter}/">${formatChapterName(chapter, titles)}</a>`
    : markup`${formatChapterName(chapter, titles)}`;

const renderChapterField = (selected: string | undefined, titles: ChapterTitles, emptyLabel: string): Html => {
  const isListed = titles.has(selected ?? "") || selected === undefined || selected === "";
  return markup`<label
    >${labels.chapter}<select name="chapter">
      <option value="">${emptyLabel}</option>
      ${renderOptions([...titles, ...(isListed ? [] : [[selected, formatChapterName(selected, titles)] as const])], selected)}
    </select></label
  >`;
};

const kindOptions = threadKinds.map((kind) => [kind, kindNames[kind]] as const);
/** Counterexamples can only be posted from a run. */
const startableOptions = kindOptions.filter(([kind]) => kind !== "counterexample");
const lensOptions = lenses.map((lens) => [lens, lens] as const);

const renderThreadItem = (thread: Thread, titles: ChapterTitles): Html =>
  markup`<li>
    <a href="/threads/${thread.id}/" dir="auto">${getThreadTitle(thread)}</a>
    <div class="threads-muted">
      ${kindNames[thread.kind]} · ${describeState(thread)} · ${formatPostCount(thread.postCount)} · <bdi>${thread.author.name}</bdi> ·
      ${formatTime(thread.activeAt)}${
        thread.chapter !== "" &&
        markup` · <a href="/threads/in/${thread.chapter}/">${formatChapterName(thread.chapter, titles)}</a>`
      }
    </div>
  </li>`;

export function listPage(
  filter: ThreadFilter,
  { threads, next }: ThreadPage,
  counts: ThreadCounts,
  actor: Actor | undefined,
  titles: ChapterTitles,
): Html {
  const url = new URLSearchParams();
  for (const [name, value] of Object.entries(filter)) if (typeof value === "string") url.set(name, value);
  if (next !== undefined) url.set("after", next);
  const chapter = filter.chapter ?? "";
  return markup`<h1>Discussion${chapter !== "" && markup` of ${renderChapterLink(chapter, titles)}`}</h1>
    <p class="threads-muted">${counts.open} open, ${counts.resolved} resolved</p>
    <form class="threads-filter" method="get" action="/threads/">
      <label
        >${labels.kind}<select name="kind">
          <option value="">all</option>
          ${renderOptions(kindOptions, filter.kind)}
        </select></label
      >
      <label
        >${labels.state}<select name="state">
          <option value="">all</option>
          ${renderOptions(
            threadStates.map((state) => [state, state] as const),
            filter.state,
          )}
        </select></label
      >
      <label
        >${labels.lens}<select name="lens">
          <option value="">all</option>
          ${renderOptions(lensOptions, filter.lens)}
        </select></label
      >
      ${renderChapterField(chapter, titles, "all")}
      <label>${labels.text}<input name="text" type="search" value="${filter.text}" /></label>
      <button>Filter</button>
    </form>
    ${actor !== undefined && canPost(actor) && markup`<p><a class="threads-start" href="/threads/new?chapter=${encodeURIComponent(chapter)}">Start a thread</a></p>`}
    ${
      threads.length === 0
        ? markup`<p>No threads here yet.</p>`
        : markup`<ul class="threads-list">
            ${threads.map((thread) => renderThreadItem(thread, titles))}
          </ul>`
    }
    ${next !== undefined && markup`<p><a rel="next" href="/threads/?${url.toString()}">Older threads</a></p>`}`;
}

/** Submitted values to redisplay after an error. */
export type SubmittedValues = Readonly<Record<string, string | undefined>>;

export const renderErrorNotice = (formError: string | undefined): Html =>
  markup`${formError !== undefined && markup`<p class="threads-error" role="alert">${formError}</p>`}`;

const describeFormat = (body = ""): string =>
  extractSuggestion(body) === undefined ? "(Markdown)" : "(Markdown), with a suggestion (plain text)";

export const renderBodyField = (body: string | undefined, label: string = labels.body): Html =>
  // HTML ignores the newline after the opening tag.
  markup`<label>${label} ${describeFormat(body)}<textarea name="body" dir="auto" required maxlength="${maxBodyLength}">
${body}</textarea></label>`;

/** An idempotency key, which deduplicates resubmitted forms. */
export const renderKeyField = ({ key }: SubmittedValues): Html =>
  markup`<input type="hidden" name="key" value="${key ?? randomUUID()}" />`;

export const authorField = "author";

/** Ties a form to its user, because a browser can send it again after someone else has signed in. */
export const renderAuthorField = (actor: Actor | undefined): Html =>
  markup`${actor !== undefined && markup`<input type="hidden" name="${authorField}" value="${actor.id}" />`}`;

export const renderNewThreadPage = (
  actor: Actor | undefined,
  submitted: SubmittedValues,
  titles: ChapterTitles,
  formError?: string,
): Html =>
  markup`<h1>Start a thread</h1>
    ${renderErrorNotice(formError)}
    <form class="threads-form" method="post" action="/threads/">
      ${renderKeyField(submitted)}${renderAuthorField(actor)}
      <label
        >${labels.kind}<select name="kind">
          ${renderOptions(startableOptions, submitted["kind"])}
        </select></label
      >
      ${renderChapterField(submitted["chapter"], titles, "none (whole handbook)")}
      <label
        >${labels.lens}<select name="lens">
          <option value="">none</option>
          ${renderOptions(lensOptions, submitted["lens"])}
        </select></label
      >
      <label>${labels.title}<input name="title" dir="auto" maxlength="${maxTitleLength}" value="${submitted["title"]}" /></label>
      ${renderBodyField(submitted["body"])}
      <button>Start thread</button>
    </form>
    <p class="threads-muted">
      To post a counterexample, run the claim in its chapter. If the run contradicts it, choose
      “Post this counterexample”.
    </p>`;

const formatNotification = (notification: NotificationDetails): string =>
  notification.reason === "state"
    ? describeStateChange(notification, "it")
    : `${sanitizeName(notification.author ?? "Someone")} ${notification.reason === "mention" ? "mentioned you" : "wrote"}`;

const renderBuildNotice = ({ failure, createdAt, readAt }: BuildNotice): Html =>
  markup`<li>The latest build failed${readAt === null && markup` <strong>new</strong>`}
    <div class="threads-muted">${failure.split("\n")[0]} · failing since ${formatTime(createdAt)}</div></li>`;

/**
 * A user's notifications, newest first.
 * @param preamble Content to show above them.
 */
export function renderNotificationsPage(
  notifications: readonly NotificationDetails[],
  preamble: Html,
  buildNotice?: BuildNotice,
): Html {
  const all = buildNotice === undefined ? notifications : [buildNotice, ...notifications];
  const newestId = all
    .map(({ id }) => id)
    .sort()
    .at(-1);
  return markup`<h1>Notifications</h1>
    ${preamble}
    ${all.length === 0 && markup`<p>Nothing yet. You're notified of new posts in threads you follow, and of posts that mention you.</p>`}
    <ul class="threads-list">${buildNotice && renderBuildNotice(buildNotice)}${notifications.map(
      (entry) =>
        markup`<li><a href="/threads/${entry.threadId}/${entry.postId === null ? "" : `#post-${entry.postId}`}">${
          entry.title ?? kindNames[entry.kind]
        }</a>${entry.readAt === null && markup` <strong>new</strong>`}
        <div class="threads-muted">${formatNotification(entry)} · ${formatTime(entry.createdAt)}</div></li>`,
    )}</ul>
    ${
      all.some(({ readAt }) => readAt === null) &&
      markup`<form method="post" action="/threads/news/">
        <input type="hidden" name="upTo" value="${newestId}" /><button>Mark all as read</button>
      </form>`
    }`;
}

export const renderEditPage = (
  actor: Actor | undefined,
  post: Post,
  version: string,
  submitted: SubmittedValues,
  formError?: string,
  controls?: Html,
): Html =>
  markup`<h1>Edit your post</h1>
    ${renderErrorNotice(formError)}
    <form class="threads-form" method="post" action="/threads/${post.threadId}/posts/${post.id}/edit">
      <input type="hidden" name="version" value="${version}" />${renderAuthorField(actor)}
      ${renderBodyField(submitted["body"])}
      <div class="threads-row"><button>Save</button>${controls}</div>
    </form>`;

/** A post's current text and its earlier versions, newest first. */
export const renderHistoryPage = (post: Post, versions: readonly PostVersion[]): Html =>
  markup`<h1>Edit history</h1>
    <p>By <bdi>${post.author.name}</bdi>. <a href="/threads/${post.threadId}/#post-${post.id}">View in thread</a>.</p>
    <h2>Current version</h2>
    <pre class="threads-version" dir="auto">${post.body}</pre>
    ${versions.toReversed().map(
      ({ version, body, replacedAt }) =>
        markup`<h2>Version ${version}, until ${formatTime(replacedAt)}</h2>
          <pre class="threads-version" dir="auto">${body}</pre>`,
    )}`;

/** Redisplays a failed form so that the user can resubmit it. */
export const renderResubmitPage = (reason: string, url: string, fields: readonly (readonly [string, string])[]): Html =>
  markup`<h1>Request failed</h1>
    ${renderErrorNotice(reason)}
    <p>Your text is saved below. Fix the error (if you were signed out, sign in <a href="/sign-in/" target="_blank">in another tab</a>), then resubmit.</p>
    <form class="threads-form" method="post" action="${url}">
      ${fields.map(([name, value]) => (name === "body" ? renderBodyField(value) : markup`<input type="hidden" name="${name}" value="${value}" />`))}
      <button>Resubmit</button>
    </form>
    <script type="module" src="${resubmitScriptPath}"></script>`;

export const unsubscribePage = (token: string): Html =>
  markup`<h1>Unsubscribe from this thread?</h1>
    <form class="threads-form" method="post" action="/threads/unsubscribe?token=${encodeURIComponent(token)}">
      <button>Unsubscribe</button>
    </form>`;

/** @param thread The URL of a related thread. */
export const renderMessagePage = (title: string, text: string, thread?: string): Html =>
  markup`<h1>${title}</h1>
    <p>${text}</p>
    ${thread !== undefined && markup`<p><a href="${thread}">Open the thread</a></p>`}`;

const notificationDescriptions: Readonly<Record<NotificationLevel, string>> = {
  all: "You're notified of everything new in this chapter.",
  "to-settle":
    "You're notified of corrections, counterexamples, and decisions in this chapter, and of questions if it has no owner.",
  none: "You aren't notified of new threads in this chapter.",
};

/** Shows and changes the user's notification level for a chapter. */
export const renderFollowSection = (chapter: string, level: NotificationLevel): Html =>
  markup`<form class="threads-row" method="post" action="/threads/in/${chapter}/following">
    ${level !== "all" && markup`<button name="active" value="1">Follow this chapter</button>`}
    ${level !== "none" && markup`<button name="active" value="0">Unfollow</button>`}
    <span class="threads-muted">${notificationDescriptions[level]}</span>
  </form>`;
