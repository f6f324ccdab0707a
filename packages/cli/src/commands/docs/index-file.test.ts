import { indexEntries, listSearchEntries, openPart, SectionIndex, SectionSearch } from "@fieldbook/content/browser";
import fc from "fast-check";
import { expect, it } from "vitest";
import { decodeIndex, encodeIndex } from "./index-file.ts";

type Pages = ReadonlyMap<string, string>;

const build = (pages: Pages) => indexEntries(listSearchEntries(pages));
const toSiteTexts = (pages: Pages) => [Buffer.from(JSON.stringify(build(pages).texts))];

const words =
  `replication|replicas|retry|maxRetries|health check|postmortem|is down|IT|max_conn|__proto__|constructor|503
  |Größe|数据库|🔥|too many clients`.split(/\s*\|/);
const variants = ["replicatio", "rep", "retrry", "healthcheck", "post mortem", '"health check"'];
const phraseOf = (list: readonly string[]) =>
  fc.array(fc.constantFrom(...list), { minLength: 1, maxLength: 4 }).map((items) => items.join(" "));
const phrase = phraseOf(words);
const notes = fc.constantFrom("", "<!-- Answer: yes -->\n<!-- Error: too many clients -->", "<!-- Edited: Acme -->");
const section = fc
  .record({ heading: phrase, note: notes, text: phrase, code: phrase, question: phrase })
  .map(
    ({ heading, note, text, code, question }) =>
      `## ${heading}\n\n${note}\n\n${text}.\n\n~~~\n${code}\n~~~\n\n<!-- Question: ${question}? -->\n`,
  );
const page = fc
  .tuple(phrase, fc.constantFrom("", "<!-- Company: Acme -->"), fc.array(section, { maxLength: 3 }))
  .map(([title, author, sections]) => `# ${title}\n\n${author}\n\n${sections.join("")}`);

it("gives the same results as a fresh index, whichever entries the site has", () => {
  const queries = fc.array(phraseOf([...words, ...variants]), { minLength: 5, maxLength: 5 });
  let errorHits = 0;
  fc.assert(
    fc.property(fc.array(page, { maxLength: 4 }), fc.nat(4), queries, (texts, sitePages, questions) => {
      const pages = new Map(texts.map((text, index) => [`pages/page-${index}`, text]));
      const siteTexts = sitePages === 0 ? undefined : toSiteTexts(new Map([...pages].slice(0, sitePages).toReversed()));
      const inputs = { indexer: "1", pages, siteTexts };
      const decoded = decodeIndex(encodeIndex(build(pages), inputs, "fast"), inputs)!;
      expect(decoded).toEqual(build(pages));
      const stored = new SectionSearch(new SectionIndex([[openPart(decoded)]]));
      const fresh = SectionSearch.fromEntries(listSearchEntries(pages));
      for (const question of questions) {
        const hits = stored.search(question);
        expect(hits).toEqual(fresh.search(question));
        errorHits += hits.filter(({ error }) => error !== undefined).length;
      }
    }),
    { seed: 1, numRuns: 60 },
  );
  expect(errorHits).toBeGreaterThan(0);
});

const text = "# Retries\n\nRetry 2 times.\n";
const pages = new Map([["a", text]]);
const inputs = { indexer: "1", pages, siteTexts: toSiteTexts(pages) };
const bytes = encodeIndex(build(pages), inputs, "small");

it.each([
  ["another version", { indexer: "2" }],
  ["an edit of the same length", { pages: new Map([["a", text.replace("2", "3")]]) }],
  ["a renamed page", { pages: new Map([["b", text]]) }],
  ["an added page", { pages: new Map([...pages, ["b", ""]]) }],
  ["another site", { siteTexts: toSiteTexts(new Map()) }],
  ["a missing site", { siteTexts: undefined }],
])("rejects an index given %s", (_, change) => {
  expect(decodeIndex(bytes, { ...inputs, ...change })).toBeUndefined();
});

it("rejects a file that's truncated or damaged at any byte", () => {
  expect(decodeIndex(bytes, inputs)).toEqual(build(pages));
  for (const [offset, byte] of bytes.entries()) {
    expect(decodeIndex(bytes.subarray(0, offset), inputs)).toBeUndefined();
    expect(decodeIndex(Buffer.from(bytes.with(offset, byte ^ 1)), inputs)).toBeUndefined();
  }
});
