import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createMemoryStorage } from "../../shared/memory-storage.fixture.ts";
import type { StoredEvent } from "../../shared/storage.ts";
import { recordEdit } from "../account/sync-work.ts";
import { createAccount, createBrowser } from "../account/sync.fixture.ts";
import { exportProgress, importProgress, resetProgress } from "../course/progress-file.ts";
import { formatAnswers, getQuestionKey, getStanding, loadAnswers, mergeAnswers, saveAnswer } from "./saved-answers.ts";

beforeEach(() => {
  vi.stubGlobal("dispatchEvent", () => true);
  vi.stubGlobal("localStorage", createMemoryStorage());
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const question = { id: "a", accept: [1, 1] } as const;
const key = getQuestionKey("a");

/** @param time A day in March and a local time, such as "01T09:00". */
function answerAt(time: string, answer: number): void {
  vi.setSystemTime(`2027-03-${time}`);
  saveAnswer(question, answer);
}

it("keeps the first answer, however often the question is asked again", () => {
  for (const answer of [0, 1, 2]) saveAnswer(question, answer);
  expect(loadAnswers(question)).toMatchObject({ first: 0, latest: 2 });
});

it.each([
  [{}, "new"],
  [{ "01T09:00": 1 }, "known"],
  [{ "01T09:00": 0 }, "wrong"],
  [{ "01T00:01": 0, "01T23:59": 1 }, "corrected"],
  [{ "01T21:00": 0, "02T08:00": 1 }, "known"],
  [{ "01T09:00": 0, "02T09:00": 0, "02T09:01": 1 }, "corrected"],
  [{ "01T09:00": 0, "02T09:00": 1, "03T09:00": 2 }, "wrong"],
  [{ "01T09:00": 1, "02T09:00": 0, "02T09:01": 1 }, "corrected"],
])("rates the answers %j as %s", (answers, standing) => {
  for (const [time, answer] of Object.entries(answers)) answerAt(time, answer);
  expect(getStanding(question)).toBe(standing);
});

it.each([
  [1, 1, "known"],
  [0, 0, "wrong"],
  [1, 0, "wrong"],
  [0, 1, "corrected"],
])("rates the answers %i and %i without days as %s, until the next right answer", (first, latest, standing) => {
  localStorage.setItem(key, formatAnswers({ first, firstAt: 0, latest }));
  expect(getStanding(question)).toBe(standing);
  answerAt("01T09:00", 1);
  expect([getStanding(question), loadAnswers(question)]).toMatchObject(["known", { first, latest: 1 }]);
});

it("counts days in the reader's time zone", () => {
  const californiaOffsetMinutes = 480;
  vi.spyOn(Date.prototype, "getTimezoneOffset").mockReturnValue(californiaOffsetMinutes);
  answerAt("02T02:00Z", 1);
  expect(loadAnswers(question)?.rightOn).toBe("2027-03-01");
});

it("exports and resets the days with the answers", () => {
  answerAt("01T09:00", 0);
  answerAt("02T09:00", 1);
  const file = exportProgress(localStorage);
  expect(JSON.parse(file)).toHaveProperty("entries", { [key]: localStorage.getItem(key) });
  resetProgress(localStorage);
  expect(localStorage).toHaveLength(0);
  importProgress(localStorage, file);
  expect(getStanding(question)).toBe("known");
});

it("imports the answers to a question that only has a day in this browser", () => {
  answerAt("01T09:00", 0);
  const file = exportProgress(localStorage);
  localStorage.setItem(key, formatAnswers({ rightOn: "2027-03-02" }));
  importProgress(localStorage, file);
  expect(loadAnswers(question)).toMatchObject({ first: 0, wrongOn: "2027-03-01", rightOn: "2027-03-02" });
});

it("retires a miss in both browsers if one gets it right a day after the other missed it", async () => {
  const account = createAccount();
  const browsers = [createBrowser(account), createBrowser(account)];
  for (const [index, { storage }] of browsers.entries()) {
    vi.stubGlobal("localStorage", storage);
    vi.stubGlobal("dispatchEvent", (event: StoredEvent) => recordEdit(storage, event.detail, event.previous));
    answerAt(`0${index + 1}T09:00`, index);
  }
  for (const browser of [...browsers, ...browsers]) await browser.sync();
  for (const { storage } of browsers) {
    vi.stubGlobal("localStorage", storage);
    expect([getStanding(question), loadAnswers(question)]).toMatchObject(["known", { first: 0, latest: 1 }]);
  }
});

it("merges the earliest first answer, the newer copy's latest answer, and the later days, unless one is a reset", () => {
  const older = formatAnswers({ first: 0, firstAt: 20, latest: 1, rightOn: "2027-03-02", wrongOn: "2027-03-01" });
  const newer = formatAnswers({ first: 2, firstAt: 10, latest: 3, wrongOn: "2027-03-03" });
  expect([mergeAnswers(older, newer), mergeAnswers(older, null), mergeAnswers(null, newer)]).toEqual([
    formatAnswers({ first: 2, firstAt: 10, latest: 3, rightOn: "2027-03-02", wrongOn: "2027-03-03" }),
    null,
    newer,
  ]);
});
