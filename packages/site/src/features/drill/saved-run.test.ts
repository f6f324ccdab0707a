import { afterEach, expect, it, vi } from "vitest";
import { createMemoryStorage, readAll } from "../../shared/memory-storage.fixture.ts";
import { getPlayedKey, getResultKey, getRunKey } from "./drill-data.ts";
import { SavedRun } from "./saved-run.ts";

afterEach(() => void vi.unstubAllGlobals());

function open(entries: Readonly<Record<string, string>>, roleId?: string) {
  const storage = createMemoryStorage(entries);
  vi.stubGlobal("localStorage", storage).stubGlobal("dispatchEvent", () => true);
  return { storage, saved: new SavedRun("d", roleId) };
}

const unfinished = "phone,wait";
const finished = "phone,wait,explain.1";

it.each<Record<string, string>>([{}, { [getRunKey("d")]: "phone.1" }, { [getPlayedKey("d")]: "10" }])(
  "neither stores nor counts a link's run that the reader finishes, with %j stored",
  (own) => {
    const { storage, saved } = open(own);
    saved.advance(unfinished, finished);
    expect([saved.counts(finished), readAll(storage)]).toEqual([false, own]);
  },
);

it("stores and counts a run that the reader resumes", () => {
  const { saved } = open({ [getRunKey("d")]: unfinished, [getPlayedKey("d")]: "10" });
  expect(saved.isUnfinished).toBe(true);
  saved.advance(unfinished, finished);
  expect([saved.fragment, saved.isUnfinished, saved.counts(finished)]).toEqual([finished, false, true]);
});

it("counts the reader's run without replacing one that another tab started", () => {
  const { saved } = open({});
  saved.start(unfinished);
  new SavedRun("d").start("phone.1");
  saved.advance(unfinished, finished);
  expect([saved.fragment, saved.counts(finished)]).toEqual(["phone.1", true]);
});

it("counts a replay from the debrief of a result that has no stored run", () => {
  const { saved } = open({ [getResultKey("d")]: JSON.stringify({ moves: finished }), [getPlayedKey("d")]: "10" });
  saved.advance(finished, "phone");
  saved.advance("phone", "phone,explain.2");
  expect(saved.counts("phone,explain.2")).toBe(true);
});

it("only counts a team's run if the reader has no result", () => {
  const counts = [{}, { [getPlayedKey("d")]: "10" }].map((own) => {
    const { saved } = open(own, "commander");
    saved.start(finished);
    return saved.counts(finished);
  });
  expect(counts).toEqual([true, false]);
});

it("neither stores nor counts another team's link", () => {
  const { storage, saved } = open({}, "commander");
  saved.advance(unfinished, finished);
  expect([saved.counts(finished), readAll(storage)]).toEqual([false, {}]);
});

it("keeps each role's run until it ends, apart from the solo run", () => {
  const { saved } = open({ [getRunKey("d")]: "phone.1" }, "scribe");
  const listRuns = () => [undefined, "scribe", "commander"].map((role) => new SavedRun("d", role).fragment);
  saved.start(unfinished);
  expect(new SavedRun("d", "scribe").isOwn(unfinished)).toBe(true);
  saved.end("phone.2,hand-over");
  expect(listRuns()).toEqual(["phone.1", unfinished, undefined]);
  saved.end(unfinished);
  expect(listRuns()).toEqual(["phone.1", undefined, undefined]);
});
