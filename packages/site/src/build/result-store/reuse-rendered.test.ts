import type { Chapter } from "@fieldbook/content";
import { useResultStore } from "@fieldbook/content/browser";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { reuseForChapter, reuseForClaim } from "./reuse-rendered.ts";
import type { SiteBook } from "../data/site-book.ts";
import { StoredResults } from "./stored-results.ts";

// These have only the fields that are hashed, because loading the handbook takes seconds.
const [claim, term] = ["retries-multiply", "backoff"];
const chapter = {
  blocks: [{ kind: "claim", claim }],
  claims: [claim],
  terms: [term],
  numbers: [],
} as unknown as Chapter;
const stock = {
  parts: [{ chapters: [chapter] }],
  glossary: new Map([[term, { definition: "The handbook's." }]]),
  claims: new Map(),
  here: new Map(),
  changedClaims: [],
} as unknown as SiteBook;

/** Renders a chapter and one of its claims as `label`, unless an earlier result is reused. */
const render = (label: string, changes: Partial<SiteBook> = {}, page: Chapter = chapter) => ({
  chapter: reuseForChapter(page, { ...stock, ...changes }, ["chapter"], () => label),
  claim: reuseForClaim(claim, { ...stock, ...changes }, ["claim"], () => label),
});

beforeEach(() => {
  useResultStore(new StoredResults({ next: "never-saved" }));
  render("stock");
});
afterEach(() => useResultStore(undefined));

it("reuses a chapter until its text or one of its terms changes", () => {
  expect(render("ours")).toEqual({ chapter: "stock", claim: "stock" });
  expect(render("shorter", {}, { ...chapter, blocks: [] }).chapter).toBe("shorter");
  const glossary = new Map(stock.glossary).set(term, { ...stock.glossary.get(term)!, definition: "Ours." });
  expect(render("ours", { glossary })).toEqual({ chapter: "ours", claim: "stock" });
});

it("renders a changed claim and its chapter in every build", () => {
  for (const label of ["first", "second"])
    expect(render(label, { changedClaims: [claim] })).toEqual({ chapter: label, claim: label });
});

it("doesn't reuse another language's text", () => {
  const language = vi.spyOn(uiText, "tag", "get").mockReturnValue("de");
  onTestFinished(() => language.mockRestore());
  expect(render("German")).toEqual({ chapter: "German", claim: "German" });
});
