import { listAnswerPages } from "@fieldbook/content";
import { listSearchEntries, splitMarkdown } from "@fieldbook/content/browser";
import { join } from "node:path";
import { expect, it } from "vitest";
import { buildEditionPages } from "../pages/edition-page.ts";
import { splitHtml } from "../search/page-sections.ts";
import { groupAnswers } from "./answers.ts";
import { readManuals, repositoryRoot } from "./manuals.ts";
import { buildMarkdownPages, formatPageList } from "./markdown-files.ts";
import { readSiteBook } from "./site-book.ts";

const book = await readSiteBook(join(repositoryRoot, "editions/beacon-wireless"));
const chapters = book.parts.flatMap((part) => part.chapters);
const manuals = readManuals();
const pages = buildMarkdownPages(book, manuals);
const listAnchors = (page: string, maxDepth = 6): string[] =>
  splitMarkdown(page, pages.get(page)!).flatMap(({ id, depth }) => (depth > maxDepth ? [] : id.split("#").slice(1)));

it("gives every section the anchor it has on the site", () => {
  for (const { id, blocks } of chapters) {
    const anchors = blocks.filter(({ kind }) => kind === "heading" || kind === "lens").map((block) => block.id);
    expect(new Set([...listAnchors(id), "sources"]), id).toEqual(new Set([...anchors, "sources"]));
  }
  for (const { name, headings } of manuals)
    expect(listAnchors(`docs/${name}`, 3)).toEqual(headings.map(({ slug }) => slug));
});

it("starts every chapter with its review status", () => {
  for (const { id } of chapters)
    expect(pages.get(id)).toMatch(/^# .+\n\n(?:<!-- .*\n\n)?\*\*Review status:\*\* .*reviewed by/i);
});

it("marks an edition's pages, passages, results, and numbers", () => {
  expect(pages.get("operate/two-regions")).toMatch(/\*\*Edition page:\*\* Beacon.*: added here\. \w/);
  expect(pages.get("operate/fleet")).toMatch(
    /\*\*Edition passage:\*\* Beacon.*\n\n.*20,000 devices.*\n.*\n\n\*\*End of edition passage/,
  );
  expect(pages.get("operate/fleet")).toContain("**Edition result:** With the numbers from Beacon");
  expect(pages.get("operate/ducks-in-a-row")).toContain("(in this edition: ");
});

it("lists every page in llms.txt", () => {
  expect(formatPageList(book, manuals, (page) => page).match(/(?<=\]\()[^)]+/g)).toEqual([...pages.keys()]);
});

it("lists the answers that search knows, once each, with emergencies first", () => {
  const answers = groupAnswers(book).flatMap((group) => group.answers);
  const searched = listSearchEntries(pages).flatMap(({ id, lead }) => (lead ? [id] : []));
  expect(
    listAnswerPages(book)
      .map(({ chapter, heading }) => `${chapter.id}#${heading.id}`)
      .toSorted(),
  ).toEqual(searched.toSorted());
  const urgency = answers.map(({ isEmergency }) => Number(isEmergency));
  expect(urgency).toEqual(urgency.toSorted((a, b) => b - a));
  const links = pages.get("answers")!.match(/^(?:Full answer:|-) .*/gmu)!;
  for (const id of searched) {
    const link = `(${id.replace("#", ".md#")})`;
    expect(
      links.filter((line) => line.includes(link)),
      id,
    ).toHaveLength(1);
  }
});

it("starts the emergencies with the triage table", () => {
  expect(pages.get("answers")).toMatch(/## Emergencies\n\n### .*been paged/);
});

it("keeps the IDs of contributor pages and the security assessment, but doesn't search them", () => {
  const searched = new Set(listSearchEntries(pages).map(({ id }) => id));
  const ids = ["docs/contributing/chapters", "docs/reference/security", "docs/hosting/security"];
  expect(ids.filter((id) => pages.has(id))).toEqual(ids);
  expect(ids.filter((id) => searched.has(id))).toEqual(["docs/hosting/security"]);
});

it("keeps the retired tables' IDs, but doesn't search them or the list of answers", () => {
  expect([listAnchors("what-breaks").length, listAnchors("guarantees").length]).toEqual([51, 20]);
  expect(pages.get("what-breaks")).toContain("(physics/replication.md#what-a-failover-loses)");
  expect(listSearchEntries(pages).filter(({ id }) => !id.includes("/"))).toEqual([]);
});

it("doesn't search the advice that an edition replaced", () => {
  const { now, why } = book.edition!.overrides.find(
    ({ target, action }) => target === "block" && action === "replace",
  )!;
  const text = splitHtml("edition", `<main>${buildEditionPages(book)[0]!.html}</main>`)
    .map((entry) => entry.text)
    .join("");
  expect(text).toContain(why.slice(0, 30));
  expect(text).not.toContain(now!.text.slice(0, 30));
  expect(text).not.toContain("The handbook says:");
});

it("lists each default as search shows it, with its citations", () => {
  const listed = pages.get("answers")!.replaceAll(/\\(.)/g, "$1");
  const leads = listSearchEntries(pages).flatMap(({ lead, warning }) => [lead ?? [], warning ?? []].flat());
  expect(leads.filter((lead) => !listed.includes(lead))).toEqual([]);
});
