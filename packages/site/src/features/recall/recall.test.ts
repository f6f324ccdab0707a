import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createMemoryStorage } from "../../shared/memory-storage.fixture.ts";
import { switchAccount } from "../account/switch-account.ts";
import { readItems } from "../account/work-items.ts";
import { exportProgress, resetProgress } from "../course/progress-file.ts";
import { setDone } from "../course/progress.ts";
import { saveAnswer } from "../practice/saved-answers.ts";
import { chooseRefresher, findSubstitute } from "./choose-questions.ts";
import { isBackAfterWeek, lastVisitKey, recordVisit, recordVisitUnlessBack } from "../course/last-visit.ts";
import type { Candidate } from "./recall-data.ts";

beforeEach(() => {
  vi.stubGlobal("dispatchEvent", () => true);
  vi.stubGlobal("localStorage", createMemoryStorage());
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Question "a1" is in lesson "a", and its right answer is 1. */
const toQuestion = (id: string): Candidate => ({ id, accept: [1, 1], step: `chapter:${id[0]!}` });
const toQuestions = (ids: string): readonly Candidate[] => ids.split(" ").map(toQuestion);

function read(...lessons: readonly string[]): void {
  for (const lesson of lessons) setDone(`chapter:${lesson}`, true);
}

function answer(id: string, ...answers: readonly number[]): void {
  for (const value of answers) saveAnswer(toQuestion(id), value);
}

describe("a lesson's earlier question", () => {
  const substitutes = { ifMissed: toQuestions("a1 a2"), ifUnread: toQuestions("b2 c2") };

  it.each([
    [[0], "a1"],
    [[0, 1], "a1"],
    [[1, 0], "a1"],
    [[1], undefined],
  ])("after the answers %j, is replaced by %s", (answers, expected) => {
    read("a", "b");
    answer("a1", ...answers);
    expect(findSubstitute("chapter:a", substitutes)?.id).toBe(expected);
  });

  it("is no longer replaced by a miss that the reader got right on a later day", () => {
    read("a", "b");
    vi.setSystemTime("2027-03-01T12:00");
    answer("a1", 0);
    vi.setSystemTime("2027-03-02T12:00");
    answer("a1", 1);
    expect(findSubstitute("chapter:a", substitutes)).toBeUndefined();
  });

  it("comes from a lesson that the reader has finished, if one has a new question", () => {
    read("c");
    expect(findSubstitute("chapter:a", substitutes)?.id).toBe("c2");
    answer("c2", 1);
    expect(findSubstitute("chapter:a", substitutes)).toBeUndefined();
  });
});

describe("the questions after a week", () => {
  const choose = (ids: string): string =>
    chooseRefresher(toQuestions(ids), () => 0)
      .map(({ id }) => id)
      .join(" ");

  it("are five from different finished lessons, with missed ones first and known ones last", () => {
    read("a", "b", "c", "d", "e", "f");
    answer("a1", 1);
    answer("f2", 0);
    expect(choose("z1 a1 b1 b2 c1 d1 e1 f1 f2")).toBe("f2 b1 c1 d1 e1");
  });

  it("put a miss last once the reader has got it right on a later day", () => {
    read("a", "b", "c");
    vi.setSystemTime("2027-03-01T12:00");
    answer("a1", 0, 1);
    expect(choose("a1 b1 c1")).toBe("a1 b1 c1");
    vi.setSystemTime("2027-03-08T12:00");
    answer("a1", 1);
    expect(choose("a1 b1 c1")).toBe("b1 c1 a1");
  });

  it("repeat a lesson instead of using an unread one", () => {
    read("a", "b");
    expect(choose("a1 a2 b1 c1")).toBe("a1 b1 a2");
  });
});

describe("the last visit", () => {
  function visit(day: string): boolean {
    vi.setSystemTime(`2027-03-${day}T12:00:00Z`);
    recordVisitUnlessBack(true);
    return isBackAfterWeek();
  }

  it("counts a week from the latest visit, and keeps the offer until it's taken or passed up", () => {
    expect(["01", "07", "13", "20", "20", "21"].map(visit)).toEqual([false, false, false, true, true, true]);
    recordVisit();
    expect(visit("21")).toBe(false);
  });

  it.each(["soon", "2099-01-01"])("replaces the date %s", (stored) => {
    localStorage.setItem(lastVisitKey, stored);
    expect(visit("01")).toBe(false);
    expect(localStorage.getItem(lastVisitKey)).toBe("2027-03-01");
  });

  it("isn't stored for someone who hasn't read anything", () => {
    recordVisitUnlessBack(false);
    expect(localStorage).toHaveLength(0);
  });

  it("isn't exported or synced, and goes with a reset or a change of user", () => {
    recordVisit();
    expect(exportProgress(localStorage)).not.toContain(lastVisitKey);
    expect(readItems(localStorage).size).toBe(0);
    resetProgress(localStorage);
    expect(localStorage.getItem(lastVisitKey)).toBeNull();
    switchAccount(localStorage, "ann");
    recordVisit();
    switchAccount(localStorage, "ben");
    expect(localStorage.getItem(lastVisitKey)).toBeNull();
  });
});
