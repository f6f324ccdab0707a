import { listAnswerPages } from "@fieldbook/content";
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
