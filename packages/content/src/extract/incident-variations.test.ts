import { expect, it } from "vitest";
import { listVariations, parseIncidentFile, selectVariation } from "./incident-file.ts";

const fault = (options: string, code = "true"): string => `~~~sh fault ${options}\n${code}\n~~~\n`;
const parse = (...parts: string[]) =>
  parseIncidentFile(["# Title", "## Alert", "Down.", ...parts].join("\n\n"), "a.md");

const summarize = (...parts: string[]) =>
  listVariations(parse(...parts)).map(({ variation, hints, whatHappened }) => [
    variation,
    hints.map(({ text }) => text).join(" "),
    whatHappened,
  ]);

const sharedHints = "## Hints\n\n1. Look.";
const sharedCause = "## What happened\n\nThe idea.";
const ownText = (name: string): string => `### Hints\n\n1. Fix ${name}.\n\n### What happened\n\nIt was ${name}.`;
const section = (name: string): string => `## Cause ${name}\n\n${fault(`variation=${name}`)}\n${ownText(name)}`;

/** Returns both variations, each with these headings above its fault block. */
const headedBy = (headings: string): string[] =>
  ["a", "b"].map((name) => `${headings}\n\n${fault(`variation=${name}`)}\n${ownText(name)}`);

const expected = [
  ["a", "Look. Fix a.", "It was a. The idea."],
  ["b", "Look. Fix b.", "It was b. The idea."],
];

it.each([
  [[sharedHints, sharedCause, section("a"), section("b")]],
  [[section("a"), section("b"), sharedCause, sharedHints]],
  [[section("a"), sharedHints, section("b"), sharedCause]],
  [[sharedHints, "## Cause a", ownText("a"), fault("variation=a"), section("b"), sharedCause]],
  [[sharedHints, "## Causes", ...["a", "b"].map((name) => section(name).replaceAll("## ", "### ")), sharedCause]],
  [[sharedHints, section("a"), section("b").replaceAll("## ", "### "), sharedCause]],
  [[sharedHints, "## Cause a", "> ~~~sh fault variation=a\n> true\n> ~~~", ownText("a"), section("b"), sharedCause]],
  [[sharedHints, ...headedBy("## A cause\n\n### The fault"), sharedCause]],
  [[sharedHints, ...headedBy("## Root cause 1"), sharedCause]],
  [[sharedHints, sharedCause, ...headedBy("# A cause")]],
])("gives each variation its own text and the shared text, and never another's (layout %#)", (parts) => {
  expect(summarize(...parts)).toEqual(expected);
});

it("shares all of the text if the variations have no sections", () => {
  expect(summarize("## The faults", fault("variation=a"), fault("variation=b"), sharedHints, sharedCause)).toEqual([
    ["a", "Look.", "The idea."],
    ["b", "Look.", "The idea."],
  ]);
});

it("keeps what one variation's fix may change or lose away from the others", () => {
  const file = parse(fault("variation=a may-change=x data-loss=permanent", "one"), fault("variation=b", "two"));
  expect([0, 1, 2].map((seed) => selectVariation(selectVariation(file, 0), seed))).toMatchObject([
    { fault: "one", mayChange: ["x"], isLossPermanent: true },
    { fault: "two", mayChange: [], isLossPermanent: false },
    { fault: "one" },
  ]);
});

it("leaves a file without variations as it is", () => {
  const file = parse(fault(""), sharedHints);
  expect(listVariations(file)).toEqual([file]);
  expect(selectVariation(file, 7)).toEqual(file);
});

it("reads the briefing, the lesson, and the difficulty", () => {
  expect(
    parse("## Briefing", "One `db`.", fault("lesson=physics/replication#split-brain difficulty=Hard")),
  ).toMatchObject({
    alert: "Down.",
    briefing: [{ kind: "paragraph", spans: [{ text: "One " }, { text: "db" }, { text: "." }] }],
    lesson: "physics/replication#split-brain",
    difficulty: "hard",
  });
});

it.each([
  [[fault("variation=a"), fault("")], /^a\.md:12: This is a second fault block.*variation=NAME to each/u],
  [[fault(""), fault("variation=a")], /^a\.md:12: This is a second fault block/u],
  [[fault("variation=a"), fault("variation=a")], /^a\.md:12: The block on line 7 already has variation=a/u],
  [[fault("variation=a"), fault("variation=b on=checkout")], /^a\.md:12: on= goes on the first fault block.*line 7/u],
  [[fault("variation=a"), fault("variation=b", " ")], /^a\.md:12: There's no fault to run/u],
  [[fault("variation=a on=checkout"), fault("variation=b data-loss=permanent")], /^a\.md:12: data-loss= doesn't/u],
  [[fault("variation=a"), fault("check variation=a")], /^a\.md:12: A check block has no option "variation"/u],
  [[section("a"), section("b")].map((text) => text.replaceAll("###", "##")), /^a\.md:27: This section repeats/u],
  [
    ["## Causes", fault("variation=a"), ownText("a"), fault("variation=b"), ownText("b")],
    /^a\.md:27: This section rep/u,
  ],
  [[section("a"), "### Briefing\n\nIt's a.", section("b")], /^a\.md:21: Every variation has the same briefing/u],
  [[fault("variation")], /^a\.md:7: "variation" has no value/u],
  [[fault("variation=a;reboot")], /^a\.md:7: "a;reboot" isn't a valid variation name/u],
  [[fault("lesson=a'b")], /^a\.md:7: "a'b" isn't the ID of a page/u],
  [[fault("difficulty=brutal")], /^a\.md:7: difficulty can't be "brutal"/u],
  [[fault("start=quick")], /^a\.md:7: start= needs on=ours/u],
  [[fault("on=ours start=fast"), fault("setup"), fault("request")], /^a\.md:7: start can't be "fast"/u],
])("rejects %j", (parts, message) => {
  expect(() => parse(...parts)).toThrow(message);
});
