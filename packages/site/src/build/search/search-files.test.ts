import { indexEntries, listSearchEntries } from "@fieldbook/content/browser";
import fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import type { SearchManifest } from "../../features/search/index-files.ts";
import { SearchEngine } from "../../features/search/search-engine.ts";
import { createSearchInMemory } from "./in-memory-search.fixture.ts";
import { buildSearchFiles, updateSearchFiles } from "./search-files.ts";
import type { SearchContent } from "./search-files.ts";

const words = `replication|replicas|retry|maxRetries|health check|postmortem|is down|IT|max_conn|__proto__|503|on call
  |Größe|数据库|🔥|too many clients|"quoted"|back\\slash!`.split(/\s*\|/);
const variants = ["replicatio", "re", "retrry", "healthcheck", "post mortem", '"health check"'];
const phraseOf = (list: readonly string[]) =>
  fc.array(fc.constantFrom(...list), { minLength: 1, maxLength: 4 }).map((items) => items.join(" "));
const phrase = phraseOf(words);
const notes = fc.constantFrom("", "<!-- Answer: yes -->\n<!-- Error: too many clients -->", "<!-- Test: Passed. -->");
/** Some sections fill a text file, so an edit moves the boundaries between files. */
const padding = fc.constantFrom("", "", "", "x".repeat(25_000));
const section = fc
  .tuple(phrase, notes, phrase, padding, phrase, fc.option(phrase))
  .map(([heading, note, text, pad, code, question]) =>
    [`## ${heading}`, note, `${text}. ${pad}`, `~~~\n${code}\n~~~`, question && `<!-- Question: ${question}? -->`]
      .map((block) => `${block ?? ""}\n\n`)
      .join(""),
  );
const markdown = fc
  .tuple(phrase, fc.array(section, { maxLength: 3 }), fc.constantFrom("", "", "", "\n<!-- Search: off -->\n"))
  .map(([title, sections, end]) => `# ${title}\n\n<!-- Company: Acme -->\n\n${sections.join("")}${end}`);

function toPage(index: number, text: string) {
  const id = `pages/p${index}`;
  return { id, entries: listSearchEntries(new Map([[id, text]])) };
}

const stock = listSearchEntries(new Map([["a/b", "# Retries\n\nRetry a health check.\n\n## Replicas\n\nThree.\n"]]));
const facts = { keywords: [], namedPages: [] };
const toContent = (company: SearchContent["company"]): SearchContent => ({ company, stock, others: [], facts });

/** Returns enough pages for several shards. Some have the same text, so their scores are tied. */
const listPages = (texts: readonly string[], length = 100) =>
  Array.from({ length }, (_, index) => toPage(index, texts[index % 25] ?? formatPage(`Note ${index}.`)));

const formatPage = (text: string): string => `# Notes\n\n<!-- Company: Acme -->\n\n${text}\n`;

const notAborted = new AbortController().signal;

/** A host whose files can be replaced, and that records its requests. */
function createHost(content: SearchContent) {
  const host = {
    files: { ...buildSearchFiles(content) },
    requests: [] as string[],
    kept: [] as SearchManifest[],
    hangs: false,
  };
  const read = (path: string): string => {
    host.requests.push(path);
    const file = host.files[path];
    if (file === undefined) throw new Error(`${path} returned 404.`);
    return file;
  };
  const engine = new SearchEngine(
    async (path) => (host.hangs ? new Promise(() => undefined) : (JSON.parse(read(path)) as unknown)),
    async () => host.kept,
  );
  const edit = (page: ReturnType<typeof toPage>): void => {
    const { files, removed } = updateSearchFiles(read, page);
    Object.assign(host.files, files);
    for (const path of removed) delete host.files[path];
  };
  return Object.assign(host, {
    edit,
    search: (query: string, maxExcerpts = Infinity) => engine.search({ query, maxExcerpts }, notAborted),
  });
}

it("writes the same bytes after any edits as a full build does", () => {
  const edits = fc.array(fc.tuple(fc.nat(9), markdown), { minLength: 1, maxLength: 4 });
  fc.assert(
    fc.property(fc.array(markdown, { maxLength: 6 }), fc.constantFrom(10, 100), edits, (texts, count, changes) => {
      const pages = listPages(texts, count);
      const host = createHost(toContent(pages));
      for (const [index, text] of changes) {
        pages[index] = toPage(index, text);
        host.edit(pages[index]);
        expect(host.files).toEqual(buildSearchFiles(toContent(pages)));
      }
    }),
    { seed: 1, numRuns: 15 },
  );
});

it("reads and replaces one shard for an edit, and nothing if the page is the same", () => {
  const pages = listPages([], 500);
  const host = createHost(toContent(pages));
  const before = host.files;
  expect(updateSearchFiles((path) => before[path]!, pages[7]!)).toEqual({ files: {}, removed: [] });
  const { files, removed } = updateSearchFiles((path) => before[path]!, toPage(7, formatPage("Changed.")));
  expect([Object.keys(files).length, removed.length]).toEqual([3, 2]);
  host.edit(toPage(7, formatPage("Changed.")));
  expect(host.requests).toEqual(["search-index.json", ...removed]);
});

it.each([0, 100])("rejects an edit to a page that a site of %i pages doesn't have", (count) => {
  const host = createHost(toContent(listPages([], count)));
  expect(() => host.edit(toPage(100, formatPage("New.")))).toThrow("no company page pages/p100");
});

it("gives the same results from shards and downloaded text as from one index in memory", async () => {
  const queries = fc.array(phraseOf([...words, ...variants]), { minLength: 8, maxLength: 8 });
  let resultCount = 0;
  await fc.assert(
    fc.asyncProperty(fc.array(markdown, { minLength: 2, maxLength: 6 }), queries, async (texts, questions) => {
      const pages = listPages(texts);
      const host = createHost(toContent(pages));
      const handbook = [...pages.flatMap(({ entries }) => entries), ...stock];
      const search = createSearchInMemory({ ...facts, handbook, others: [] });
      for (const question of questions) {
        const expected = search(question);
        expect(await host.search(question)).toEqual({ ...expected, lacksText: false });
        resultCount += expected.results.length;
      }
    }),
    { seed: 1, numRuns: 6 },
  );
  expect(resultCount).toBeGreaterThan(100);
});

const zebraSite = toContent([...listPages([]), toPage(100, formatPage("Feed the zebra."))]);
const listExcerpts = ({ results }: Awaited<ReturnType<SearchEngine["search"]>>) =>
  results.map(({ excerpt }) => excerpt.map(({ text }) => text).join(""));

it("keeps a company's text out of the stock files, and only downloads the text that it shows", async () => {
  const host = createHost(zebraSite);
  expect(host.files).toMatchObject({
    ...buildSearchFiles(toContent([])),
    "search-index.json": expect.any(String) as string,
  });
  await host.search("the");
  expect(listExcerpts(await host.search("zebra"))).toEqual(["Feed the zebra."]);
  expect(host.requests.filter((path) => path.includes("-text."))).toHaveLength(1);
});

it("lists the same results with fewer excerpts, and downloads less for them", async () => {
  const [host, other] = [createHost(zebraSite), createHost(zebraSite)];
  const [all, few] = [await host.search("note"), await other.search("note", 1)];
  expect(few.results).toEqual(all.results.map((result, index) => (index === 0 ? result : { ...result, excerpt: [] })));
  expect(other.requests.length).toBeLessThan(host.requests.length);
});

it("moves to the new build when a publish has removed the text that it needs", async () => {
  const host = createHost(zebraSite);
  await host.search("");
  host.edit(toPage(100, formatPage("Never feed the zebra.")));
  const outcome = await host.search("zebra");
  expect([listExcerpts(outcome), outcome.lacksText]).toEqual([["Never feed the zebra."], false]);
});

it("still lists results if the host goes down, says that text is missing, and recovers", async () => {
  const host = createHost(zebraSite);
  const { files } = host;
  host.files = {};
  await expect(host.search("zebra")).rejects.toThrow("search-index.json returned 404");
  host.files = files;
  await host.search("");
  host.files = {};
  expect(await host.search("zebra")).toMatchObject({ results: [{ url: "/pages/p100/" }], lacksText: true });
  host.files = files;
  expect(listExcerpts(await host.search("zebra"))).toEqual(["Feed the zebra."]);
});

/** Opens search, reads the zebra's page, and leaves the tab open for a minute. */
async function leaveTabOpen() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const host = createHost(zebraSite);
  await host.search("zebra");
  vi.advanceTimersByTime(60_000);
  return host;
}

it("moves an open tab to the new build, even if it has all the text that it needs", async () => {
  const host = await leaveTabOpen();
  host.edit(toPage(100, formatPage("Feed the giraffe.")));
  expect(listExcerpts(await host.search("zebra"))).toEqual([]);
  host.requests = [];
  expect(listExcerpts(await host.search("giraffe"))).toEqual(["Feed the giraffe."]);
  expect(host.requests).not.toContain("search-index.json");
});

it("gives an open tab a decision that the server has added to the same build", async () => {
  const host = await leaveTabOpen();
  const entries = listSearchEntries(new Map([["threads/t1", "# Adopt a giraffe\n\nWe feed the giraffe.\n"]]));
  const manifest = JSON.parse(host.files["search-index.json"]!) as SearchManifest;
  host.files["search-index.json"] = JSON.stringify({ ...manifest, decisions: indexEntries(entries) });
  expect(JSON.stringify(await host.search("giraffe"))).toContain("threads/t1");
});

it("keeps searching in an open tab if the host hangs", async () => {
  const host = await leaveTabOpen();
  host.hangs = true;
  const outcome = host.search("zebra");
  await vi.runAllTimersAsync();
  expect(listExcerpts(await outcome)).toEqual(["Feed the zebra."]);
});

it("keeps an open tab's index if the new build's parts don't arrive", async () => {
  const host = await leaveTabOpen();
  host.edit(toPage(100, formatPage("Feed the giraffe.")));
  host.files = { "search-index.json": host.files["search-index.json"]! };
  expect(listExcerpts(await host.search("zebra"))).toEqual(["Feed the zebra."]);
});

it("searches the saved copy if only the new build's manifest arrived", async () => {
  const host = createHost(zebraSite);
  const saved = { ...host.files };
  host.edit(toPage(100, formatPage("Feed the giraffe.")));
  host.kept = [host.files, saved].map((files) => JSON.parse(files["search-index.json"]!) as SearchManifest);
  host.files = { ...saved, "search-index.json": host.files["search-index.json"]! };
  expect(listExcerpts(await host.search("zebra"))).toEqual(["Feed the zebra."]);
});
