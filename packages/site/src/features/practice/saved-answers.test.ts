import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createMemoryStorage } from "../../shared/memory-storage.fixture.ts";
import type { StoredEvent } from "../../shared/storage.ts";
import { recordEdit } from "../account/sync-work.ts";
import { createAccount, createBrowser } from "../account/sync.fixture.ts";
import { exportProgress, importProgress, resetProgress } from "../course/progress-file.ts";
import { getStanding, loadAnswers, mergeAnswers, saveAnswer } from "./saved-answers.ts";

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
const key = "fieldbook-question:a";

/** @param time A day in March and a local time, such as "01T09:00". */
function answerAt(time: string, answer: number): void {
  vi.setSystemTime(`2027-03-${time}`);
  saveAnswer(question, answer);
}

it("keeps the first answer, however often the question is asked again", () => {
  for (const answer of [0, 1, 2]) saveAnswer(question, answer);
  expect(loadAnswers(question)).toEqual({ first: 0, latest: 2 });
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
  ["1 1", "known"],
  ["0 0", "wrong"],
  ["1 0", "wrong"],
  ["0 1", "corrected"],
])("rates an earlier release's %s as %s, until the next right answer", (stored, standing) => {
  localStorage.setItem(key, stored);
  expect(getStanding(question)).toBe(standing);
  answerAt("01T09:00", 1);
  expect([getStanding(question), localStorage.getItem(key)]).toEqual(["known", `${stored[0]!} 1`]);
});

it("counts days in the reader's time zone", () => {
  const californiaOffsetMinutes = 480;
  vi.spyOn(Date.prototype, "getTimezoneOffset").mockReturnValue(californiaOffsetMinutes);
  answerAt("02T02:00Z", 1);
  expect(localStorage.getItem(`${key}:right-on`)).toBe("2027-03-01");
});

it("exports and resets the days, under the prefix that earlier releases accept", () => {
  answerAt("01T09:00", 0);
  answerAt("02T09:00", 1);
  const file = exportProgress(localStorage);
  expect(JSON.parse(file)).toHaveProperty("entries", {
    [key]: "0 1",
    [`${key}:wrong-on`]: "2027-03-01",
    [`${key}:right-on`]: "2027-03-02",
  });
  resetProgress(localStorage);
  expect(localStorage).toHaveLength(0);
  importProgress(localStorage, file);
  expect(getStanding(question)).toBe("known");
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
    expect([getStanding(question), storage.getItem(key)]).toEqual(["known", "0 1"]);
  }
});

it.each([
  ["0 1", "2 3", "0 3"],
  ["0 1", null, null],
  [null, "2 3", "2 3"],
])("merges the answers %s and then %s into %s, where null is a reset", (older, newer, merged) => {
  expect(mergeAnswers(older, newer)).toBe(merged);
});
