import { kindNames } from "@fieldbook/content/discussion";
import type { LocatedThread, ChapterThreads } from "@fieldbook/content/discussion";
import { make, makeButton } from "../../shared/dom.ts";
import { findAnswerId } from "./answer-scope.ts";
import { createComposer } from "./composer.ts";
import { getPageKind } from "./reviews.ts";
import { ThreadCard } from "./thread-card.ts";

export interface FooterOptions {
  readonly chapter: string;
  readonly threads: ChapterThreads;
  readonly onChange: () => Promise<void>;
  /** Threads to render expanded, because they were open in the previous render. */
  readonly opened: ReadonlySet<string | undefined>;
  readonly wasOpen: boolean;
  /** The chapter's reviews, which outlast a render. */
  readonly reviews: HTMLElement | undefined;
}

const renderOptions = (names: Readonly<Record<string, string>>): readonly HTMLElement[] =>
  Object.entries({ "": "all", ...names }).map(([value, name]) => make("option", { value }, name));

/** @param chapter Empty for the whole handbook. */
const getLinks = (chapter: string) =>
  chapter === ""
    ? { name: "handbook", list: "/threads/", feed: "/feeds/threads.atom" }
    : { name: getPageKind(chapter), list: `/threads/in/${chapter}/`, feed: `/feeds/in/${chapter}.atom` };

const renderLinks = ({ list, feed }: ReturnType<typeof getLinks>): HTMLElement =>
  make(
    "p",
    { class: "thread-muted" },
    make("a", { href: list }, "View all threads"),
    " · ",
    make("a", { href: feed }, "Atom"),
  );

/**
 * Lists all of a chapter's threads in its footer. Threads whose sentence was deleted come first, under their own
 * heading. It's collapsed until it has a thread or a review.
 */
export function makeFooter({
  chapter,
  threads: response,
  onChange,
  opened,
  wasOpen,
  reviews,
}: FooterOptions): HTMLElement {
  const { threads, actor } = response;
  const scope = getLinks(chapter);
  const list = (matching: readonly LocatedThread[]): readonly HTMLElement[] =>
    matching.map((located) => {
      const card = new ThreadCard(located, actor, onChange);
      if (opened.has(located.thread.id)) card.open();
      return card.element;
    });
  const kind = make("select", { id: "threads-foot-kind" }, ...renderOptions(kindNames));
  const state = make("select", { id: "threads-foot-state" }, ...renderOptions({ open: "open", resolved: "resolved" }));
  const listElement = make("div", { class: "threads-footer-list" });
  const show = (): void => {
    const matching = threads.filter(
      ({ thread }) =>
        (kind.value === "" || thread.kind === kind.value) && (state.value === "" || thread.state === state.value),
    );
    const orphaned = matching.filter(({ place }) => place.state === "earlier text");
    const current = matching.filter(({ place }) => place.state !== "earlier text");
    const earlier = orphaned.length === 0 ? [] : [make("h3", {}, "About earlier text"), ...list(orphaned)];
    const emptyMessage = matching.length === 0 ? [make("p", { class: "thread-muted" }, "No threads here yet.")] : [];
    listElement.replaceChildren(...list(current), ...earlier, ...emptyMessage);
  };
  kind.addEventListener("change", show);
  state.addEventListener("change", show);
  show();
  const filter = make(
    "div",
    { class: "thread-row" },
    make("label", { for: "threads-foot-kind" }, "Kind"),
    kind,
    make("label", { for: "threads-foot-state" }, "State"),
    state,
  );
  const container = make("div");
  const answerId = findAnswerId();
  const start = makeButton(`Start a thread about the ${answerId === undefined ? scope.name : "answer"}`, () => {
    const form = createComposer({
      chapter,
      selection: answerId === undefined ? undefined : { kind: "block", block: answerId },
      onDone: onChange,
      onCancel: () => {
        container.replaceChildren(start);
        start.focus();
      },
    });
    container.replaceChildren(form);
    form.querySelector("textarea")?.focus();
  });
  if (actor?.mayPost === true) container.append(start);
  const footer = make(
    "details",
    { class: "threads-footer not-content", "data-thread-ui": true, "aria-labelledby": "threads-foot-title" },
    make("summary", {}, make("h2", { id: "threads-foot-title" }, "Discussion")),
    ...(threads.length > 0 ? [filter] : []),
    listElement,
    container,
    renderLinks(scope),
  );
  footer.open = wasOpen || threads.length > 0;
  if (reviews !== undefined) footer.append(reviews);
  return footer;
}
