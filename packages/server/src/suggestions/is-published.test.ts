import { expect, it } from "vitest";
import { buildPublishedText } from "../anchors/published-text.fixture.ts";
import { isPublished } from "./is-published.ts";

const nowhere = { block: null, start: null, end: null };
const context = { prefix: "it first. ", suffix: " Then che" };
const toChapter = (text: string) => buildPublishedText({ "a/b": text }).chapters[0]!;

it.each([
  ["Wait 3 s.", "Wait 5 s.", "Drain it first. Wait 5 s. Then check.", true],
  ["Wait 3 s.", "Wait 5 s.", "Drain it first.\n\nWait 5 s.\n\nNew ending.", true],
  ["Wait 3 s.", "Wait 3 s. Retry.", "Drain it first. Wait 3 s. Retry. Then check.", true],
  ["Wait. Retry.", "Wait.", "Drain it first. Wait. Then check.", true],
  ["Wait 3 s.", "", "Drain it first. Then check.", true],
  ["Wait 3 s.", "Wait 5 s.", "Drain it first. Wait 3 s. Then check. Wait 5 s.", false],
  ["Wait 3 s.", "Wait 5 s.", "Drain it first. Wait 9 s. Then check. Wait 5 s.", false],
  ["Wait 3", "Wait 5", "Drain it first.\n\nWait 50\n\nThen check.", false],
  ["Wait 3", "Wait 5", "Drain it first.\n\nWait 5 or more\n\nThen check.", false],
  ["Wait 3 s.", "Wait 3 s. Retry.", "Drain it first. Wait 3 s. Then check.", false],
  ["Wait. Retry.", "Wait.", "Drain it first. Wait. Give up. Then check.", false],
  ["Wait 3 s.", "", "Drain it first. Wait 9 s. Then check.", false],
  ["Wait 3 s.", "Wait 5 s.", "New start. Wait 3 s. Then check.\n\nWest. Wait 5 s. Then check.", false],
  ["Wait 3 s.", "Wait 5 s.", "Drain it first. Wait 5 s. Then check.\n\nWest. Wait 3 s. Then check.", true],
  ["Wait 3 s.", "Wait 3 s. Retry.", "Drain it first. Wait 3 s. Retry. New ending.", true],
  ["a  b", "a b", "Drain it first.\n\na  b\n\nThen check.", false],
  ["a  b", "a b", "Drain it first.\n\na b\n\nThen check.", true],
])("decides whether %j became %j in %j", (before, after, text, expected) => {
  expect(isPublished(toChapter(text), { ...context, before, after }, nowhere)).toBe(expected);
});

it("goes by the thread's location if the text on both sides has changed too", () => {
  const chapter = toChapter("New start. Wait 5 s. New ending.");
  const suggestion = { ...context, before: "Wait 3 s.", after: "Wait 5 s." };
  const at = (start: number, end: number) => ({ block: chapter.blocks[0]!.id, start, end });
  expect([at(11, 20), at(0, 10)].map((location) => isPublished(chapter, suggestion, location))).toEqual([true, false]);
});

it.each([
  ["New start. Drain it. Check. New ending.", true],
  ["New start. Drain it. Wait 9 s. Check. New ending.", false],
  ["New start. Drain it. Wait 3 s. Check.\n\nWest. Drain it. Check.", false],
  ["New start. Check. New ending.", false],
  ["New start. Drain it. Check. Wait 3 s. New ending.", false],
  ["New start. Drain it. Wait 9 s. Check.\n\nWest. Drain it. Check.", false],
  ["New start. Drain it. Wait 3 s. Check.\n\nWest. Drain it. Check. End.", false],
  ["New start. Drain it. Wait 9 s. Check.\n\nWest. Drain it. Check. End.", false],
])("decides whether a sentence was deleted from %j, although other edits changed its context", (text, expected) => {
  const suggestion = { prefix: "Start. Drain it. ", before: "Wait 3 s.", after: "", suffix: " Check. End." };
  expect(isPublished(toChapter(text), suggestion, nowhere)).toBe(expected);
});
