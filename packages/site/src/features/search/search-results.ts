/** Searches the site and the discussion, and renders the results in the search dialog. */
import { uiText } from "../../shared/i18n/ui-text.ts";
import { isStaticSite } from "../../shared/site-root.ts";
import { searchSite } from "./search-client.ts";
import type { SearchOutcome } from "./search-engine.ts";
import type { SiteLink, SiteResult } from "./site-search.ts";

const debounceMs = 150;
/** Repeating a whole pasted log would push the results off the screen. */
const maxEchoLength = 60;
const maxExpandedOverrides = 3;
/** About a screenful. The other excerpts are downloaded once the reader scrolls to them. */
const firstExcerpts = 6;

export class SearchResults {
  readonly #input: HTMLInputElement;
  readonly #count: HTMLElement;
  readonly #results: HTMLElement;
  #latestRequest = 0;
  /** The query that the results on the page are for. */
  #shownQuery: string | undefined;
  /** Watches the results that have no excerpt yet. */
  readonly #laterResults = new IntersectionObserver((changes) => {
    if (changes.some(({ isIntersecting }) => isIntersecting)) void this.#addExcerpts();
  });

  constructor(dialog: HTMLDialogElement) {
    const find = <Part extends HTMLElement>(selector: string): Part => {
      const part = dialog.querySelector<Part>(selector);
      if (part === null) throw new Error(`The search dialog has no ${selector}.`);
      return part;
    };
    this.#input = find("input");
    this.#count = find(".search-count");
    this.#results = find(".search-results");
  }

  /** Searches for anything that's already typed, and again on every change. */
  start(): void {
    this.#input.addEventListener("input", () => void this.#search());
    for (const part of [this.#input, this.#results] as HTMLElement[])
      part.addEventListener("keydown", (event) => this.#moveFocus(event));
    void this.#search();
  }

  /** Returns the first result for the text that's in the field now, or nothing if that changes before there is one. */
  async findFirstResult(): Promise<HTMLAnchorElement | null> {
    const input = this.#input.value.trim();
    if (this.#shownQuery !== input) await this.#search(0);
    const isCurrent = this.#shownQuery === input && this.#input.value.trim() === input;
    return isCurrent ? this.#results.querySelector("a") : null;
  }

  /** Moves between the field and the results with the arrow keys. Typing on a result goes back to the field. */
  #moveFocus(event: KeyboardEvent): void {
    if (event.isComposing || event.altKey || event.ctrlKey || event.metaKey) return;
    if (/^(?:\S|Backspace)$/u.test(event.key)) return this.#input.focus();
    if (event.shiftKey || (event.key !== "ArrowDown" && event.key !== "ArrowUp")) return;
    const stops: HTMLElement[] = [this.#input, ...this.#results.querySelectorAll<HTMLElement>("li > a")];
    // Tab may have moved the focus to one of a result's overrides.
    const current = (event.target as HTMLElement).closest("li")?.querySelector("a") ?? this.#input;
    const next = stops[stops.indexOf(current) + (event.key === "ArrowDown" ? 1 : -1)];
    if (next === undefined) return;
    event.preventDefault();
    // The warning is at the end of a result, so all of it should be in view.
    next.parentElement!.scrollIntoView({ block: "nearest" });
    next.focus();
  }

  async #search(delayMs = debounceMs): Promise<void> {
    const input = this.#input.value.trim();
    const request = (this.#latestRequest += 1);
    if (input !== "" && this.#count.textContent === "") this.#count.textContent = uiText.searching;
    try {
      if (input !== "") await new Promise((resolve) => void setTimeout(resolve, delayMs));
      const outcome =
        request === this.#latestRequest ? await searchSite({ query: input, maxExcerpts: firstExcerpts }) : undefined;
      if (outcome === undefined || request !== this.#latestRequest) return;
      this.#show(input, outcome);
      // Enter shouldn't wait for the server.
      if (input !== "") void this.#addThreads(input, request);
    } catch {
      if (request !== this.#latestRequest) return;
      this.#shownQuery = undefined;
      this.#results.replaceChildren();
      this.#count.textContent = uiText.searchFailed;
    }
  }

  /** Fills in the later results where they are, so that the focus and the scroll position stay. */
  async #addExcerpts(): Promise<void> {
    this.#laterResults.disconnect();
    const query = this.#input.value.trim();
    // The reader has typed more, and that search replaces these results.
    if (query !== this.#shownQuery) return;
    const outcome = await searchSite({ query }).catch(() => undefined);
    if (outcome === undefined || query !== this.#shownQuery) return;
    const excerpts = new Map(outcome.results.map(({ url, excerpt }) => [url, excerpt]));
    for (const paragraph of this.#results.querySelectorAll<HTMLElement>("[data-excerpt-of]:empty"))
      fillExcerpt(paragraph, excerpts.get(paragraph.dataset["excerptOf"]!) ?? []);
  }

  /** Shows matching threads below the book's results, with a notice at the top. */
  async #addThreads(input: string, request: number): Promise<void> {
    const found = await findThreads(input);
    if (found === undefined || found.threads.length === 0 || request !== this.#latestRequest) return;
    const { threads, counts } = found;
    const viewAllLink = document.createElement("a");
    viewAllLink.href = `/threads/?text=${encodeURIComponent(input)}`;
    viewAllLink.textContent = `${uiText.discussion}: ${counts.open + counts.resolved}`;
    const triageLine = this.#count.querySelector(".search-triage");
    this.#count.append(" ", viewAllLink, triageLine ?? "");
    this.#results.append(...addGroupTitle(uiText.discussion, threads.map(renderThreadItem)));
  }

  #show(input: string, { results, isWeak, lacksPhrase, lacksText, emergencies, triageUrl }: SearchOutcome): void {
    this.#shownQuery = input;
    const hadFocus = this.#results.contains(document.activeElement);
    this.#results.replaceChildren(...renderGroups(results));
    this.#laterResults.disconnect();
    for (const item of [...this.#results.children].slice(firstExcerpts)) this.#laterResults.observe(item);
    if (hadFocus) (this.#results.querySelector("a") ?? this.#input).focus();
    const query = input.length > maxEchoLength ? `${input.slice(0, maxEchoLength)}…` : input;
    if (input === "") this.#count.textContent = "";
    else if (results.length === 0)
      this.#count.replaceChildren(uiText.noResults(query), " ", ...offerEmergencies(emergencies));
    else if (isWeak)
      this.#count.replaceChildren(createText("strong", uiText.weakResults), " ", ...offerEmergencies(emergencies));
    else this.#count.textContent = lacksPhrase ? "" : uiText.bestResults(results.length, query);
    // Without the text, there's no telling whether a phrase is in it.
    if (lacksText || lacksPhrase) this.#count.prepend(lacksText ? uiText.searchLacksText : uiText.phraseNotFound, " ");
    // The notices for a weak match and for no results already link to the emergencies.
    const offersEmergencies = isWeak || results.length === 0;
    if (!offersEmergencies && emergencies.length > 0) this.#count.append(" ", renderTriageLine(emergencies, triageUrl));
  }
}

const createText = (tag: keyof HTMLElementTagNameMap, textContent: string, className = ""): HTMLElement =>
  Object.assign(document.createElement(tag), { textContent, className });

function createLink(url: string, title: string): HTMLAnchorElement {
  const link = document.createElement("a");
  link.href = url;
  link.textContent = title;
  return link;
}

const createLinks = (links: readonly SiteLink[]): readonly (Node | string)[] =>
  links.flatMap(({ url, title }) => [" · ", createLink(url, title)]).slice(1);

/** Puts the heading in the group's first item, so that a screen reader doesn't count it as a result. */
function addGroupTitle(title: string, items: readonly HTMLElement[]): readonly HTMLElement[] {
  items[0]!.prepend(createText("h2", title, "search-group"));
  return items;
}

function getGroupTitle({ group, company }: SiteResult): string {
  if (group === "company") return uiText.fromCompany(company!);
  return group === "handbook" ? uiText.fromHandbook : uiText.moreResults;
}

const renderGroups = (results: readonly SiteResult[]): readonly HTMLElement[] =>
  [...new Set(results.map(({ group }) => group))].flatMap((group) => {
    const members = results.filter((result) => result.group === group);
    const items = members.map(renderResult);
    return group === undefined ? items : addGroupTitle(getGroupTitle(members[0]!), items);
  });

/** A long list starts collapsed, because it repeats below every result from its chapter. */
function renderOverrides(overrides: SiteResult["overrides"]): HTMLElement {
  const label = uiText.changedInChapter(overrides[0]!.company);
  const isLong = overrides.length > maxExpandedOverrides;
  const list = createText(isLong ? "details" : "p", "", "search-overrides");
  list.append(
    isLong ? createText("summary", `${label} ${uiText.sectionCount(overrides.length)}`) : `${label} `,
    ...createLinks(overrides),
  );
  return list;
}

function fillExcerpt(paragraph: HTMLElement, excerpt: SiteResult["excerpt"]): void {
  paragraph.replaceChildren(...excerpt.map(({ text, isMatch }) => (isMatch ? createText("mark", text) : text)));
  paragraph.hidden = excerpt.length === 0;
}

function renderResult({
  title,
  page,
  company,
  group,
  url,
  excerpt,
  warning,
  testStatus,
  error,
  overrides,
}: SiteResult): HTMLElement {
  const link = createLink(url, title);
  if (company !== undefined && group !== "company") link.prepend(createText("span", company, "search-company"), " ");
  if (page !== undefined) link.append(" ", createText("span", page, "search-page"));
  const item = document.createElement("li");
  item.append(link);
  if (error !== undefined) {
    const line = createText("p", `${uiText.explainsError} `);
    line.append(createText("code", error));
    item.append(line);
  }
  const paragraph = document.createElement("p");
  paragraph.dataset["excerptOf"] = url;
  fillExcerpt(paragraph, excerpt);
  item.append(paragraph);
  if (warning !== undefined) item.append(createText("p", warning, "search-warning"));
  if (testStatus !== undefined) item.append(createText("p", testStatus, "search-test"));
  if (overrides.length > 0) item.append(renderOverrides(overrides));
  return item;
}

/** Returns somewhere to go when there are no good results. An edition may have no emergencies. */
const offerEmergencies = (links: readonly SiteLink[]): readonly (Node | string)[] =>
  links.length === 0 ? [createLink("/answers/", uiText.answers)] : [uiText.ifBroken, " ", ...createLinks(links)];

/**
 * Renders the links to triage and the list of symptoms, since even a good match may not be the reader's outage. Keep it
 * outside the result list, so that Enter still opens the first result.
 *
 * @param triageUrl Set if the results include an emergency.
 */
function renderTriageLine(emergencies: readonly SiteLink[], triageUrl: string | undefined): HTMLElement {
  const line = createText("span", "", "search-triage");
  const links = emergencies.map((link) => (link.url === triageUrl ? { ...link, title: uiText.startWithTriage } : link));
  line.append(triageUrl === undefined ? uiText.ifBroken : uiText.unsureWhatIsWrong, " ", ...createLinks(links));
  return line;
}

interface FoundThread {
  readonly id: string;
  readonly title: string | null;
  readonly kind: string;
  readonly state: string;
}

interface FoundThreads {
  readonly threads: readonly FoundThread[];
  /** Counts across all matches. */
  readonly counts: { readonly open: number; readonly resolved: number };
}

/** Whether there's a discussion server. A static host has none. */
let hasThreads = !isStaticSite();

async function findThreads(input: string): Promise<FoundThreads | undefined> {
  if (!hasThreads) return undefined;
  try {
    const response = await fetch(`/api/v1/threads?size=5&text=${encodeURIComponent(input)}`);
    // A static host responds with a 404 or an HTML page. Any other failure may be temporary.
    const isJson = response.headers.get("Content-Type")?.includes("json") === true;
    if (response.ok && isJson) return (await response.json()) as FoundThreads;
    hasThreads = isJson || response.status >= 500;
    await response.body?.cancel();
  } catch {
    // Offline. The book's results still work, and the next search tries again.
  }
  return undefined;
}

function renderThreadItem({ id, title, kind, state }: FoundThread): HTMLElement {
  const link = document.createElement("a");
  link.href = `/threads/${id}/`;
  link.textContent = title ?? kind;
  const details = document.createElement("p");
  details.textContent = `${kind} · ${state}`;
  const item = document.createElement("li");
  item.append(link, details);
  return item;
}
