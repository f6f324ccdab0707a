import type { Anchor } from "@fieldbook/content/anchors";
import { describeState, kindNames } from "@fieldbook/content/discussion";
import type { LocatedThread, ChapterThreads } from "@fieldbook/content/discussion";
import { make } from "../../shared/dom.ts";
import { ApiError, ConflictError, fetchThread, reply, sendForm } from "./api.ts";
import { addSuggestEdit } from "./suggest-edit.ts";
import type { SuggestEdit } from "./suggest-edit.ts";
import { createTextForm } from "./text-form.ts";

/** Each element's original HTML, since typing and expanding modify the element itself. */
const sources = new WeakMap<Element, string>();

/** Updates a list to match `elements`, leaving unchanged elements in place. */
function syncChildren(list: HTMLElement, elements: readonly Element[]): void {
  for (const [index, element] of elements.entries()) {
    const existing = list.children[index];
    if (existing !== undefined && sources.get(existing) === element.outerHTML) continue;
    sources.set(element, element.outerHTML);
    if (existing === undefined) list.append(element);
    else existing.replaceWith(element);
  }
  while (list.childElementCount > elements.length) list.lastElementChild?.remove();
}

/** Parses a server-rendered thread, resolving its URLs against the thread's own page. */
function parseElements(html: string, page: string): readonly HTMLElement[] {
  const template = make("template");
  // Sanitized by the server.
  template.innerHTML = html;
  const { content } = template;
  for (const link of content.querySelectorAll<HTMLElement>("a[href], form[action]")) {
    const name = link.localName === "a" ? "href" : "action";
    const { origin, pathname, search, hash, href } = new URL(
      link.getAttribute(name) ?? "",
      new URL(page, location.href),
    );
    link.setAttribute(name, origin === location.origin ? pathname + search + hash : href);
  }
  // The thread may be shown twice in the chapter.
  for (const post of content.querySelectorAll(".thread-post")) post.removeAttribute("id");
  return [...content.children] as HTMLElement[];
}

/** Only the author of a post has a link to edit it. */
const isOwn = (post: Element): boolean => post.querySelector(':scope > .threads-row > a[href$="/edit"]') !== null;

/** Keeps the reader's input at the same screen position when the content above it grows. */
function preserveScroll(change: () => void): void {
  const focused = document.activeElement;
  const before = focused?.getBoundingClientRect().top ?? 0;
  change();
  const shift = (focused?.getBoundingClientRect().top ?? 0) - before;
  if (focused instanceof HTMLTextAreaElement && shift !== 0) scrollBy({ top: shift, behavior: "instant" });
}

const loadFailedMessage = "New posts can’t be loaded right now.";

const pollIntervalMs = 10_000;

/**
 * Polls while the element is attached, expanded, and on a visible page. Polls immediately when the page becomes visible
 * again.
 */
function pollForChanges(element: HTMLDetailsElement, refresh: () => Promise<void>): void {
  let isPolling = false;
  const poll = (): void => {
    if (!element.isConnected) {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", poll);
      return;
    }
    if (isPolling || !element.open || document.hidden) return;
    isPolling = true;
    void refresh().finally(() => (isPolling = false));
  };
  const timer = setInterval(poll, pollIntervalMs);
  document.addEventListener("visibilitychange", poll);
}

/** A thread's summary, which expands to show its server-rendered posts and actions. */
export class ThreadCard {
  readonly element: HTMLElement;
  readonly #thread: LocatedThread["thread"];
  readonly #page: string;
  readonly #actor: ChapterThreads["actor"];
  readonly #onChange: () => Promise<void>;
  readonly #metadata = make("span", { class: "thread-muted" });
  readonly #note = make("div", { class: "thread-note" });
  readonly #posts = make("div");
  readonly #status = make("p", { class: "thread-status", role: "status" });
  readonly #reply = make("div");
  readonly #tools = make("div");
  /** The ETag from the last read. */
  #etag: string | undefined;
  #readCount = 0;
  /** The number of posts from other people since the card was opened. */
  #newPostCount = 0;
  readonly #error = make("p", { class: "thread-error", role: "alert" });

  constructor({ thread }: LocatedThread, actor: ChapterThreads["actor"], onChange: () => Promise<void>) {
    this.#thread = thread;
    this.#page = `/threads/${thread.id}/`;
    this.#actor = actor;
    this.#onChange = onChange;
    const title = thread.title ?? kindNames[thread.kind];
    this.#showMetadata(describeState(thread), thread.postCount);
    const details = make(
      "details",
      { class: "thread-card", "data-thread": thread.id },
      make("summary", {}, make("strong", { dir: "auto" }, title), " ", this.#metadata),
      this.#note,
      this.#posts,
      this.#status,
      this.#reply,
      this.#tools,
      make("a", { class: "thread-page", href: this.#page }, "Open thread"),
      this.#error,
    );
    for (const part of [this.#note, this.#posts, this.#tools]) {
      part.addEventListener("submit", (event) => {
        event.preventDefault();
        void this.#send(event.target as HTMLFormElement, event.submitter);
      });
    }
    details.addEventListener("toggle", () => {
      if (details.open) void this.#load();
    });
    details.addEventListener("toggle", () => pollForChanges(details, async () => this.#announceNewPosts()), {
      once: true,
    });
    this.element = details;
  }

  open(): void {
    (this.element as HTMLDetailsElement).open = true;
  }

  #showMetadata(state: string, postCount: number): void {
    const { kind, author } = this.#thread;
    const posts = `${postCount} ${postCount === 1 ? "post" : "posts"}`;
    this.#metadata.replaceChildren(`${kindNames[kind]} · ${state} · `, make("bdi", {}, author.name), ` · ${posts}`);
  }

  async #load(): Promise<void> {
    await this.#try(async () => this.#read());
  }

  /** Applies changes since the last read without disturbing the reader's input. */
  async #read(): Promise<void> {
    this.#readCount += 1;
    const readId = this.#readCount;
    const rendered = await fetchThread(this.#thread.id, this.#etag);
    // Discard this response if a newer read has started.
    if (rendered === undefined || readId !== this.#readCount) return;
    this.#etag = rendered.tag;
    const [note, posts, tools] = parseElements(rendered.html, this.#page);
    preserveScroll(() => {
      syncChildren(this.#note, [...(note?.children ?? [])]);
      syncChildren(this.#posts, [...(posts?.children ?? [])]);
    });
    syncChildren(this.#tools, [...(tools?.children ?? [])]);
    this.#showMetadata(posts?.dataset["state"] ?? this.#thread.state, this.#visiblePosts().length);
    if (this.#actor?.mayPost === true && this.#reply.childElementCount === 0) this.#reply.append(this.#replyForm());
  }

  #visiblePosts(): readonly Element[] {
    return [...this.#posts.querySelectorAll(":scope > .thread-post")];
  }

  /** Shows other people's new posts in place and announces them once. */
  async #announceNewPosts(): Promise<void> {
    const previousCount = this.#visiblePosts().length;
    try {
      await this.#read();
      if (this.#status.textContent === loadFailedMessage) this.#announce("");
      const others = this.#visiblePosts()
        .slice(previousCount === 0 ? Infinity : previousCount)
        .filter((post) => !isOwn(post));
      const author = others.at(-1)?.querySelector("strong")?.textContent;
      if (author === undefined) return;
      this.#newPostCount += others.length;
      const count = this.#newPostCount === 1 ? "1 new post" : `${this.#newPostCount} new posts, the latest`;
      this.#announce(`${count} by ${author}.`);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (this.#status.textContent !== loadFailedMessage) this.#announce(loadFailedMessage);
    }
  }

  #announce(message: string): void {
    preserveScroll(() => (this.#status.textContent = message));
  }

  #replyForm(): HTMLElement {
    const { id } = this.#thread;
    const form = createTextForm({
      draftKey: `reply:${id}`,
      label: "Your reply (Markdown)",
      submit: "Reply",
      send: async (text, key) => {
        await suggestEdit?.confirm(text);
        return reply(id, text, key);
      },
      onSent: async () => this.#load(),
    });
    const selectors = (this.#thread.anchor as Partial<Anchor> | null)?.selector ?? [];
    const isClaim = selectors.some((selector) => selector.type === "FragmentSelector" && selector.hash === undefined);
    const isText = !isClaim && selectors.some((selector) => selector.type === "TextQuoteSelector");
    const suggestEdit: SuggestEdit | undefined = isText ? addSuggestEdit(form, { thread: id }) : undefined;
    return form;
  }

  /** Submits a change and refreshes the chapter's threads. After a conflict, they show the other person's change. */
  async #send(form: HTMLFormElement, submitter: HTMLElement | null): Promise<void> {
    await this.#try(async () => {
      try {
        await sendForm(form, submitter);
      } catch (error) {
        if (error instanceof ConflictError) await this.#read();
        throw error;
      }
      await this.#onChange();
    });
  }

  async #try(action: () => Promise<void>): Promise<void> {
    this.#error.textContent = "";
    try {
      await action();
    } catch (error) {
      this.#error.textContent = error instanceof Error ? error.message : String(error);
    }
  }
}
