import { setImmediate } from "node:timers/promises";
import { keyedRandom } from "@fieldbook/kernel";
import { expect, it, onTestFinished, vi } from "vitest";
import { createAnnouncer } from "../report/live.ts";
import { buildReport, formatText } from "../report/report.ts";
import { parseRequests } from "../requests/requests-file.ts";
import type { Finding, SearchPlan } from "../types.ts";
import { TaskList } from "./task-list.ts";
import { listBatches } from "./batches.ts";
import { Budget } from "./budget.ts";
import { ParallelSearch } from "./parallel-search.ts";
import { RunnerPool } from "./runner-pool.ts";
import type { PooledRunner } from "./runner-pool.ts";
import type { ListedCase } from "./runner.ts";

const steps = parseRequests(
  ["a", "b", "c"].map((path) => `curl -X POST localhost/${path}`).join("\n"),
  "requests.http",
);
const plain = { signature: "", isLikely: false, isWrite: true, isRace: false, alsoRunsAcrossInstances: false };
const twin = { ...plain, alsoRunsAcrossInstances: true };
const ownCases: ListedCase[] = [
  plain,
  { ...plain, isLikely: true },
  twin,
  twin,
  { ...plain, isLikely: true, isRace: true },
];
const noRemarks = { unknown: [], skipped: [] };

const createFinding = (route: string, id: string): Finding => ({
  key: `crash ${route}`,
  aliases: [],
  formerKeys: [],
  check: "crash",
  route,
  summary: "kills the process",
  needsReview: false,
  states: [],
  diagram: id,
  causes: [{ case: id, when: `case ${id} runs` }],
});

interface Scenario extends Partial<SearchPlan> {
  readonly jobs?: number;
  readonly seed?: number;
  readonly isQuiet?: boolean;
  readonly change?: (runner: PooledRunner, index: number) => Partial<PooledRunner>;
}

/** Runs a search on runners that take random times. A runner that skipped a wait that it needed finds nonsense. */
async function search({ jobs = 1, seed = 0, isQuiet = true, change, ...given }: Scenario = {}) {
  const [random, ran, open] = [keyedRandom(seed), [] as string[], new Set<number>()];
  let [draws, count, live] = [0, 0, ""];
  const createRunner = (): PooledRunner => {
    const [index, listed] = [count++, new Set<string>()];
    let isMisled = false;
    open.add(index);
    const delay = async (max = 8): Promise<undefined> => {
      for (let left = random.below(max, draws++, 0); left > 0; left--) await setImmediate();
      if (!open.has(index)) await new Promise(() => {});
    };
    const runner: PooledRunner = {
      start: () => delay(30),
      async runFirstPass(isBrief) {
        await delay(isBrief ? 8 : 150);
        isMisled = isBrief && !isQuiet;
        return { tables: [["seats"]], isQuiet: isQuiet || isBrief };
      },
      async list({ request, batch }) {
        await delay();
        listed.add(`${request} ${batch}`);
        // The first two requests only overlap from the second one's state.
        const cases = batch === 0 ? ownCases : (request === 0 && batch === 2) || batch > 4 ? [] : [plain];
        return {
          ...noRemarks,
          cases,
          wasAccepted: true,
          baseline: { tables: ["seats"], canRace: true, hasCalls: true },
        };
      },
      async run({ request, batch, position, id, known }) {
        expect([...listed]).toEqual(expect.arrayContaining([`${request} 0`, `${request} ${batch}`]));
        ran.push(id);
        await delay();
        if (batch === 0 && ownCases[position]!.alsoRunsAcrossInstances)
          return { ...noRemarks, findings: [], obstacle: "unread" };
        const findings = [createFinding(isMisled ? "nonsense" : steps[request]!.route, id)];
        if (known.some(({ key }) => key === findings[0]!.key)) return { ...noRemarks, findings };
        // Only the race's alarm repeats on a fresh service.
        return { ...noRemarks, suspected: findings, findings: position === 4 ? findings : [] };
      },
      leave: () => delay().then(() => ({ unknown: [], notes: [], maskedPaths: [], backgroundTables: [] })),
      summarize: async () => ({ notes: ["Private servers"], unknown: [] }),
      close: async () => void open.delete(index),
    };
    return { ...runner, ...change?.(runner, index) };
  };
  const plan = { steps, ignore: [], workers: [], only: undefined, budgetMs: Infinity, schemaHint: "", ...given };
  const announce = createAnnouncer();
  const pool = new RunnerPool(createRunner, 2);
  const result = await new ParallelSearch(plan, pool, (_text, partial) => {
    live += announce(buildReport(partial!, ["crash POST /c"], []));
  }).run(jobs);
  await pool.close();
  expect(open.size).toBe(0);
  return { result, ran, live, text: formatText(buildReport(result, [], []), false) };
}

it("runs every request's likely races first, then the likely faults, and each pair once", async () => {
  const { ran, live } = await search();
  expect(ran.join(" ")).toBe(
    "1.5 2.5 3.5 1.2 2.2 3.2 1.1 1.3 1.6 1.3001 1.4001 2.1 2.3 2.6 2.1001 2.3001 2.4001 3.1 3.3 3.6 3.4001",
  );
  expect(live.match(/Found: \S+ \S+/g)).toEqual(["Found: POST /a", "Found: POST /b"]);
});

it.each([true, false])("has one result for any order of completion (quiet service: %s)", async (isQuiet) => {
  const { result } = await search();
  for (let seed = 1; seed <= 30; seed++) {
    const run = await search({ seed, isQuiet, jobs: 2 + (seed % 7) });
    expect(run.result, `seed ${seed}`).toEqual(result);
    expect(run.live).not.toContain("nonsense");
  }
});

it.each(["has another warm alarm", "turns out to be redundant", "follows a request that then fails"] as const)(
  "keeps the confirmed finding of a case that finishes early and %s",
  (kind) => {
    const plan = { steps, ignore: [], workers: [], only: undefined, budgetMs: Infinity, schemaHint: "" };
    const taskList = new TaskList(plan, false);
    const [earlier, batch] = taskList.requests.map(({ batches }) => batches[0]!);
    taskList.addListing(batch!, { ...noRemarks, cases: [twin, twin], wasAccepted: true });
    const [slow, fast] = batch!.cases;
    const [usual, rare] = [createFinding("usual", slow!.id), createFinding("rare", fast!.id)];
    fast!.outcome = { ...noRemarks, suspected: [usual], findings: [rare] };
    expect(taskList.listFindings()).toEqual([rare]);
    if (kind === "has another warm alarm") slow!.outcome = { ...noRemarks, findings: [usual] };
    else if (kind === "turns out to be redundant") slow!.outcome = { ...noRemarks, findings: [], obstacle: "unread" };
    else taskList.addListing(earlier!, { ...noRemarks, cases: [], wasAccepted: false });
    expect(taskList.listFindings()).toContainEqual(rare);
  },
);

it("gives no case to a runner that lists other cases", async () => {
  const only = steps.slice(0, 1);
  const change: Scenario["change"] = (runner, index) => ({
    async list(order) {
      const listing = (await runner.list(order))!;
      return { ...listing, cases: listing.cases.map((item) => ({ ...item, signature: String(index) })) };
    },
    run: async (order) => ({
      ...(await runner.run(order))!,
      findings: [createFinding(String(index), order.id)],
      suspected: undefined,
    }),
  });
  for (let seed = 1; seed <= 20; seed++) {
    const { result } = await search({ seed, jobs: 5, steps: only, change });
    expect(result.findings).toHaveLength(1);
    expect(result.coverage[0]!.tried).toBe(result.coverage[0]!.total);
  }
});

it("does without a runner that can't start, but not one that dies", async () => {
  const failure = { findings: [], coverage: [], notes: [], unknown: ["out of memory"] };
  const { result } = await search({
    jobs: 2,
    change: (_lane, index) => (index > 0 ? { start: async () => ({ failure }) } : {}),
  });
  expect(result.coverage).toEqual((await search()).result.coverage);
  expect(result.notes.at(-1)).toMatch(/fewer --jobs.*out of memory/);
  await expect(search({ jobs: 3, change: () => ({ run: () => Promise.reject(new Error("died")) }) })).rejects.toThrow(
    "died",
  );
});

it("has no verdict if any runner has a reason for that", async () => {
  const change: Scenario["change"] = (_lane, index) => ({
    summarize: async () => ({ notes: [], unknown: [`runner ${index}`] }),
  });
  expect((await search({ jobs: 2, change })).result.unknown.toSorted()).toEqual(["runner 0", "runner 1"]);
});

it("has no verdict for a request if the service changed during its cases", async () => {
  const change: Scenario["change"] = (runner) => ({
    leave: async (request) => ({ ...(await runner.leave(request)), unknown: request === 1 ? ["changed"] : [] }),
  });
  const { result } = await search({ jobs: 3, change });
  expect(result.coverage.map(({ unknown }) => unknown)).toEqual([[], ["changed"], []]);
});

it("discards the work of a runner whose brief first pass saw other tables", async () => {
  const misled: Partial<PooledRunner> = {
    runFirstPass: async () => ({ tables: [[]], isQuiet: true }),
    run: async () => ({ ...noRemarks, findings: [] }),
  };
  const { findings } = (await search()).result;
  for (let seed = 1; seed <= 5; seed++) {
    const { result } = await search({ seed, jobs: 2, change: (_lane, index) => (index === 1 ? misled : {}) });
    expect(result.findings).toEqual(findings);
  }
});

it("says what --quick left out", async () => {
  const { ran, text } = await search({ isQuick: true });
  expect(ran).toEqual(["1.5", "2.5", "3.5", "1.2", "2.2", "3.2"]);
  // Each request has listed its first batch, and each of the three pairs counts once.
  const groups = 3 * (listBatches(steps, 0).length - 1) - 3;
  expect(text).toContain("Left out by --quick: ");
  expect(text).toContain(`Tried 6 of 15 cases, and left out ${groups} more groups of cases.`);
  expect(text).not.toContain("No verdict");
});

it("has no verdict if the budget cuts a case or a listing short", async () => {
  const change: Scenario["change"] = (runner) => ({
    list: async (order) => (order.request === 0 && order.batch === 1 ? undefined : runner.list(order)),
    run: async (order) => (order.id === "2.1" ? undefined : runner.run(order)),
  });
  const { result, text } = await search({ change });
  expect(result.coverage.map(({ unknown }) => unknown.join())).toEqual([
    "the budget ran out before races with changed copies. Raise --budget.",
    "the budget ran out with 1 case left. Raise --budget.",
    "",
  ]);
  expect(text).toContain("and left out 1 more group of cases.");
});

it.each([
  ["start", 3780, 0],
  ["runFirstPass", 3780, 0],
  ["summarize", 180, 3],
] as const)("ends a run that's stuck in %s after %i s", async (method, seconds, findings) => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const block = async (): Promise<never> => {
    // The other runner has time for some cases, which mustn't count without the full first pass.
    for (let left = 500; left > 0; left--) await setImmediate();
    vi.advanceTimersByTime(seconds * 1000);
    return new Promise(() => {});
  };
  const change: Scenario["change"] = (_lane, index) => (index === 0 ? { [method]: block } : {});
  const { result } = await search({ jobs: 2, budgetMs: 60_000, change });
  expect(result.unknown).toEqual([expect.stringContaining(` ${seconds} s.`)]);
  expect(result.findings).toHaveLength(findings);
});

it.each([{}, { only: "1.1" }])("lets a slow start outlast the budgets with %j", async (given) => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const start = () => setImmediate().then(() => void vi.advanceTimersByTime(200_000));
  const { result } = await search({ ...given, budgetMs: 60_000, change: () => ({ start }) });
  expect(result.unknown).toEqual([]);
});

it("has no verdict if every case ran, but a runner had no time to check the service afterward", async () => {
  const change: Scenario["change"] = (runner) => ({
    leave: async (request) => ({ ...(await runner.leave(request)), isUnchecked: request === 1 }),
  });
  const { result } = await search({ jobs: 3, change });
  expect(result.coverage.map(({ unknown }) => unknown.length)).toEqual([0, 1, 0]);
});

it("keeps the other cases' IDs when a request gets a declaration, and checks it with --quick", async () => {
  const change: Scenario["change"] = (runner) => ({
    async list(order) {
      const listing = (await runner.list(order))!;
      const isDeclared = order.batch === listBatches(steps, 0).length;
      return isDeclared ? { ...listing, cases: [{ ...plain, isLikely: true }] } : listing;
    },
  });
  const { ran } = await search({ isQuick: true, change, steps: steps.with(0, { ...steps[0]!, isOnce: true }) });
  expect(ran.filter((id) => id.startsWith("1."))).toEqual(["1.5", "1.2", expect.stringMatching(/001$/)]);
});

it.each(["1.1", "2.6", "2.1001"])("finds case %s by its ID", async (only) => {
  expect((await search({ only })).ran).toEqual([only]);
});

it("charges a budget once for work in parallel, and not for other requests' work", async () => {
  let nowMs = 0;
  const budget = new Budget(100, () => nowMs);
  nowMs += 1000;
  await budget.spend(() => budget.spend(async () => (nowMs += 30)));
  nowMs += 1000;
  expect(budget.leftMs).toBe(70);
});
