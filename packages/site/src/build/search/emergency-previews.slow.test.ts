import { listAnswerPages } from "@fieldbook/content";
import type { Block } from "@fieldbook/content";
import { expect, it } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import { buildEmergencyPreviews, declaredAudiences } from "./emergency-previews.ts";

const previews = buildEmergencyPreviews(book);

it("says who each of the handbook's emergencies is for, in one sentence", () => {
  const emergencies = listAnswerPages(book).filter(({ topic }) => topic.isEmergency);
  expect(Object.keys(previews)).toEqual(emergencies.map(({ url }) => url));
  for (const [url, { audience }] of Object.entries(previews)) {
    expect(audience, url).toMatch(/^Use this .*\.”?$/);
    expect(audience, url).not.toMatch(/\.”? /);
  }
  expect(previews["/answers/when-everything-fails-at-once/"]).toEqual({
    title: "Everything failed at once",
    audience: "Use this when everything fails everywhere in the same minute.",
  });
});

it("has no unused sentence", () => {
  for (const [slug, sentence] of Object.entries(declaredAudiences)) {
    expect(previews[`/answers/${slug}/`]?.audience, slug).toBe(sentence);
  }
});

it("doesn't describe a company's own steps with our sentence", () => {
  const parts = book.parts.map((part) => ({
    ...part,
    chapters: part.chapters.map((chapter) => ({
      ...chapter,
      isEditionPage: true as const,
      blocks: chapter.blocks.map((block) => ({ ...block, file: undefined })),
    })),
  }));
  expect(buildEmergencyPreviews({ ...book, parts })["/answers/dns-lookups-are-failing/"]).toEqual({
    title: "DNS lookups are failing. What do I do now?",
  });
});

/** Returns the DNS page's audience once an edition has added to its opening, or replaced it. */
function editDnsOpening(action: "add" | "replace", text: string): string | undefined {
  const { url, body } = listAnswerPages(book).find(({ id }) => id === "answers/dns-lookups-are-failing")!;
  const location = { path: "ours/edition.yaml", line: 1 };
  const override = { edition: "Ours", target: "block", id: "", action, why: "", location, state: "fits" } as const;
  const edit = (block: Block): readonly Block[] =>
    block === body[0] ? [{ ...block, id: "ours", text, override }, ...(action === "add" ? [block] : [])] : [block];
  const parts = book.parts.map((part) => ({
    ...part,
    chapters: part.chapters.map((chapter) => ({ ...chapter, blocks: chapter.blocks.flatMap(edit) })),
  }));
  return buildEmergencyPreviews({ ...book, parts })[url]!.audience;
}

it.each([
  [
    "replace",
    "Use this when a zone (e.g. corp.lan) is gone. Flush it.",
    "Use this when a zone (e.g. corp.lan) is gone.",
  ],
  ["replace", "Flush the cache.", declaredAudiences["dns-lookups-are-failing"]],
  ["add", "Use this for practice too.", declaredAudiences["dns-lookups-are-failing"]],
] as const)("says who a page is for after a company's %s entry with %j", (action, text, audience) => {
  expect(editDnsOpening(action, text)).toBe(audience);
});
