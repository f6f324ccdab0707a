import { chapterUrl, findLensBlock, listAnswerPages } from "@fieldbook/content";
import type { PlannedQuestion } from "@fieldbook/content/browser";
import { expect, it } from "vitest";
import { readMeeting } from "../data/meeting.ts";
import { listMergedPages } from "../data/merged-pages.ts";
import { book } from "../data/site-book.fixture.ts";
import { listDecisions } from "../sections/leaders-section.ts";
import { listOffersByRunbook } from "../data/rehearsals.ts";
import { buildSummaryPage } from "./summary-pages.ts";

const chapters = book.parts.flatMap((part) => part.chapters);
const { html } = buildSummaryPage(book);
const findLinks = (label: string): string[] =>
  [...html.matchAll(new RegExp(`href="([^"]+)"[^>]*>${label}<`, "g"))].map(([, url]) => url!);

it("asks nine questions in their briefs' words", () => {
  const { questions } = readMeeting(book);
  expect(questions).toHaveLength(9);
  expect(questions.map(({ brief }) => brief.ask).join(" ")).toMatch(/backup.*intruder.*approval.*cloud bill/);
  for (const { chapter, risk, cost, ask, answer } of questions.map(({ brief }) => brief)) {
    expect(findLensBlock(chapter, "executive")!.text).toContain(
      `Without the fix: ${risk}\nThe fix costs: ${cost}\nAsk: ${ask}\nA good answer: ${answer}\n`,
    );
  }
});

const listMarked = (page: string): string[] =>
  [...page.matchAll(/id="ask-(\w+)"><mark[^>]*>Start here/g)].map(([, id]) => id!);
const readShortVersion = (page: string) => /ten minutes,<\/b> (.*)<\/p>/.exec(page)?.[1]!.replaceAll(/<.*?>/g, "");

it("marks three questions to start with", () => {
  expect(listMarked(html)).toEqual(["backups", "rollouts", "breaches"]);
  expect(readShortVersion(html)).toBe("start with questions 1, 2, and 4.");
});

it.each([
  [1, "start with questions 1 and 3."],
  [2, "start with question 2."],
  [4, undefined],
])("renumbers the questions to start with if an edition drops the first %i", (dropped, expected) => {
  const meeting = book.course.meeting.slice(dropped);
  const page = buildSummaryPage({ ...book, course: { ...book.course, meeting } });
  expect(readShortVersion(page.html)).toBe(expected);
  expect(page.eyebrow?.includes("10 or 30 minutes")).toBe(expected !== undefined);
});

it("links the question about backups to a brief that's titled for them", () => {
  const { brief } = readMeeting(book).questions.find(({ id }) => id === "backups")!;
  expect(findLinks("Brief")).toContain(brief.url);
  expect(findLensBlock(brief.chapter, "executive")!.headline).toMatch(/backup/);
});

it("keeps each unit's anchor, at its first chapter's brief", () => {
  for (const { id, steps } of book.course.units) {
    const entry = html.split(`<li id="${steps[0]!.id.replace("/", "-")}">`)[1]!.split("</li>")[0]!;
    expect(entry).toContain(`id="unit-${id}"`);
  }
});

it("gives each question's risk beside its cost", () => {
  expect(html.match(/Without the fix:<\/b> [^<]+<\/p><p><b>The fix costs:/g)).toHaveLength(9);
});

it("still asks the question of a brief that doesn't state its risk", () => {
  const meeting = [{ ...book.course.meeting[0]!, brief: "robust/caching" }];
  const page = buildSummaryPage({ ...book, course: { ...book.course, meeting } });
  expect(page.html).toContain('<div class="meeting-cost"><p><b>The fix costs:');
});

it("quotes a brief's cost without its risk in an edition's track for executives", () => {
  const { chapter, ask, cost } = readMeeting(book).questions[0]!.brief;
  const page = buildSummaryPage({ ...book, course: { ...book.course, executive: [{ chapter, ask }] } });
  expect(page.html).toContain(`<small>The fix costs: ${cost}</small>`);
});

it("links each question to a check that says what has to happen", () => {
  const pages = [...chapters, ...listAnswerPages(book).map(({ id, body }) => ({ id, blocks: body }))];
  const texts = new Map(pages.flatMap((page) => page.blocks.map(({ id, text }) => [chapterUrl(page.id, id), text])));
  const outcomes = [
    "Within your RTO.*records",
    "gate stops only the first.*config",
    "switch stops all retries",
    "is denied",
    "export or delete.*locked out",
    "Nothing .* is returned",
    "outlasts its time to fix",
    "rolls back without approval",
    "load test.*meets your SLO",
  ];
  const checks = findLinks("How to check").map((url) => texts.get(url));
  expect(checks).toHaveLength(outcomes.length);
  for (const [index, outcome] of outcomes.entries()) expect(checks[index]).toMatch(new RegExp(`^Check: .*${outcome}`));
});

it("links to the rehearsals, including any on the same page as a check", () => {
  const offers = listOffersByRunbook(book);
  const linked = findLinks("Rehearse it");
  expect(linked.map((link) => offers.find(({ url }) => url === link)?.name)).toEqual([
    "deleted-data",
    "checkout",
    "disk-full",
    "checkout",
  ]);
  const checkPages = new Set(findLinks("How to check").map((url) => url.split("#")[0]));
  expect(
    offers.filter(({ url, runbookUrl }) => checkPages.has(runbookUrl.split("#")[0]) && !linked.includes(url)),
  ).toEqual([]);
});

it("links to every brief, and keeps each released anchor", () => {
  for (const { id } of chapters) expect(html).toMatch(new RegExp(`href="/${id}/#the-(?:brief|decision)"`));
  const { rows } = listMergedPages(book).find(({ id }) => id === "checklist")!;
  for (const id of ["decisions", "questions", "top-five", "checklist", ...rows.map(({ anchor }) => anchor)]) {
    expect(html.split(` id="${id}"`).length - 1, id).toBe(1);
  }
});

it.each<[Partial<PlannedQuestion>, RegExp]>([
  [{ brief: "operate/queue" }, /course\.yaml:\d+: Unknown page "operate\/queue".*operate\/queues/],
  [{ brief: "physics/replication" }, /has no brief/],
  [{ check: "answers/breaking-a-retry-strom" }, /Unknown answer.*retry-storm/],
  [{ check: "operate/queues#limit" }, /Unknown heading.*limits/],
  [{ check: "operate/queues#limits" }, /has no check/],
  // A later section has a check, but this one doesn't.
  [{ check: "operate/ducks-in-a-row#summary" }, /has no check/],
  [{ rehearsal: "fail-over" }, /Unknown rehearsal.*failover/],
  [{ decision: "blast-radios" }, /Unknown decision.*blast-radius/],
])("rejects a question with %j", (change, message) => {
  const meeting = [{ ...book.course.meeting[0]!, ...change }];
  expect(() => buildSummaryPage({ ...book, course: { ...book.course, meeting } })).toThrow(message);
});

it("offers to price a standby wherever a reader says that they have none, unless its chapter is hidden", () => {
  const listOffers = (parts: typeof book.parts) =>
    listDecisions(
      parts.flatMap((part) => part.chapters),
      { ...book, parts },
    )
      .filter(({ applies }) => applies?.ask.includes("standby"))
      .map(({ followUp }) => followUp?.path);
  expect(listOffers(book.parts)).toEqual(["/summary/standby-or-restore/", "/summary/standby-or-restore/"]);
  const withoutRecovery = book.parts.map((part) => ({
    ...part,
    chapters: part.chapters.filter(({ id }) => id !== "robust/regions-and-recovery"),
  }));
  expect(listOffers(withoutRecovery)).toEqual([undefined]);
});
