import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runChunk } from "../campaign.ts";
import { claim, holds, violated } from "../claim.ts";
import type { Claim } from "../claim.ts";
import { isCurrent, isProved } from "../evidence.ts";
import type { Evidence } from "../evidence.ts";
import { findExperiment } from "../experiments/index.ts";
import { CampaignPool, engineIdentity, proveClaim, readEvidence, writeEvidence } from "./index.ts";
import type { CampaignRunner } from "./prove.ts";

const experiment = findExperiment("quorum-register");
const staleReadClaim: Claim = claim({
  id: "a-claim-for-tests",
  description: "Without read repair a later read can return an older value.",
  experiment,
  parameters: { readRepair: false },
  expect: violated("linearizable", { seeds: 120 }),
  control: {
    label: "Repair",
    description: "Reads are never stale.",
    parameters: {},
    expect: holds("linearizable", { seeds: 120 }),
  },
  knobs: [],
  sources: [],
  leavesOut: "Nothing.",
  breaksWhen: "Never.",
});
const engine = { version: "0.0.0", digest: "0123456789ab" };
const date = "2026-11-23";

describe("a campaign on worker threads", () => {
  let pool: CampaignPool;
  beforeAll(() => {
    pool = new CampaignPool(2);
  });
  afterAll(() => pool.close());

  it("gives the same tally as a single thread", async () => {
    const progress: number[] = [];
    const request = { experiment: experiment.id, values: {}, wanted: ["linearizable"], seeds: 130 };
    const tally = await pool.run(request, (runs) => progress.push(runs));
    const singleThreaded = runChunk(experiment, {}, 1, 130, ["linearizable"]);
    expect(tally).toMatchObject({
      runs: 130,
      digest: singleThreaded.digest,
      events: singleThreaded.events,
      properties: singleThreaded.properties,
    });
    expect(progress.at(-1)).toBe(130);
  });

  it("propagates a run's error and keeps working", async () => {
    const request = { experiment: experiment.id, values: { nodes: 99 }, wanted: [], seeds: 60 };
    await expect(pool.run(request)).rejects.toThrow('Parameter "nodes" takes an integer from 1 to 7; got 99.');
    await expect(pool.run({ ...request, values: {} })).resolves.toMatchObject({ runs: 60 });
  });

  it("stops handing out chunks after one fails", async () => {
    const file = join(mkdtempSync(join(tmpdir(), "fieldbook-failing-")), "failing.ts");
    const text = `import { findSystem } from ${JSON.stringify(import.meta.resolve("@fieldbook/systems"))};
      const swim = findSystem("swim");
      const run = (plan, seed, options) => {
        if (seed <= 50) throw new Error("Injected failure.");
        return swim.run(plan, seed, options);
      };
      export const failing = { ...swim, run };`;
    writeFileSync(file, text);
    const first = new CampaignPool(1);
    const progress: number[] = [];
    const request = { system: file, settings: {}, seeds: 200, checked: 0 };
    await expect(first.runSystem(request, (runs) => progress.push(runs))).rejects.toThrow("Injected failure.");
    // The single thread takes chunks in the order they were requested.
    await first.run({ experiment: experiment.id, values: {}, wanted: [], seeds: 1 });
    expect(progress).toEqual([]);
    await first.close();
  });

  it("rejects a file that leaks state between runs or uses await", async () => {
    const dir = mkdtempSync(join(tmpdir(), "fieldbook-leaky-"));
    const text = `import { defineNode, defineSystem } from "@fieldbook/engine";
      let first;
      const node = defineNode({
        name: "node",
        durable: [],
        init: () => ({ at: 0 }),
        on: {
          look(state, message, ctx) {
            state.at = first ??= ctx.now();
            ctx.reply(message, { type: "look_ok" });
          },
        },
      });
      export const leaky = defineSystem({
        id: "leaky", title: "", description: "", leavesOut: "", source: "", node, config: undefined,
        nodes: { default: 1, min: 1, max: 1 }, clients: 1, operations: 1, survives: [], sometimes: [], mutants: [],
        workload: () => ({
          clients: 1,
          timeout: 100_000,
          next: (_client, k) => (k === 0 ? { f: "look", input: null, body: { type: "look" }, node: 0, think: 0 } : undefined),
          complete: () => ({ outcome: "ok", output: null }),
        }),
        properties: [{ id: "none", description: "", judge: () => ({ verdict: "holds", message: "" }) }],
      });`;
    // Each version needs its own file, because the workers cache modules.
    const run = (name: string, code: string) => {
      writeFileSync(join(dir, name), code);
      return pool.runSystem({ system: join(dir, name), settings: {}, seeds: 10, checked: 10 });
    };
    await expect(run("leaky.ts", text)).rejects.toThrow("state is leaking between runs, for example through a cache");
    await expect(run("fixed.ts", text.replace("first ??= ", ""))).resolves.toMatchObject({ runs: 10 });
    const awaiting = text.replace("first ??= ctx.now()", "1; (async () => (state.at = await 2))()");
    await expect(run("async.ts", awaiting)).rejects.toThrow(
      `a handler calls an async function (${join(dir, "async.ts")}:9)`,
    );
  });

  it("reports the line of a handler that never returns", async () => {
    const file = join(mkdtempSync(join(tmpdir(), "fieldbook-endless-")), "endless.ts");
    const text = `import { defineNode, defineSystem } from "@fieldbook/engine";
      const node = defineNode({
        name: "spinner", durable: [], init: () => ({ at: 0 }), on: {},
        start(state) {
          while (state.at >= 0) state.at += 1;
        },
      });
      export const spinning = defineSystem({
        id: "spinning", title: "", description: "", leavesOut: "", source: "", node, config: undefined,
        nodes: { default: 1, min: 1, max: 1 }, clients: 0, operations: 0, survives: [], mutants: [],
        workload: () => ({ clients: 0, timeout: 1, next: () => undefined, complete: () => ({ outcome: "ok" }) }),
        properties: [{ id: "none", description: "", judge: () => ({ verdict: "holds", message: "" }) }],
      });`;
    writeFileSync(file, text);
    const shortTimeoutPool = new CampaignPool(1, 500);
    const request = { system: file, settings: {}, seeds: 1, checked: 0 };
    await expect(shortTimeoutPool.runSystem(request)).resolves.toMatchObject({
      runs: 1,
      violated: 1,
      violations: [{ seed: 1, property: "no-error", message: `A handler or property doesn't return (${file}:5)` }],
    });
    await shortTimeoutPool.close();
  });

  it("exits the process if the main thread hangs", () => {
    const script = `import { withSystemWatchdog } from ${JSON.stringify(new URL("watched-system.ts", import.meta.url).href)};
      const endless = { run() { for (;;); } };
      (await withSystemWatchdog(endless, "./mine.ts", 300)).run({}, 7);`;
    const file = join(mkdtempSync(join(tmpdir(), "fieldbook-watched-")), "endless.mjs");
    writeFileSync(file, script);
    const { signal, stderr } = spawnSync(process.execPath, [file], {
      encoding: "utf8",
      timeout: 20_000,
    });
    expect(signal).toBe("SIGKILL");
    expect(stderr).toContain("Seed 7: a handler or property doesn't return. Run `fieldbook campaign ./mine.ts`");
  });

  it("reports the line of a system file that can't be loaded", async () => {
    const file = join(mkdtempSync(join(tmpdir(), "fieldbook-broken-")), "broken.ts");
    writeFileSync(file, "export const one = 1;\nexport const = 2;\n");
    const request = { system: file, settings: {}, seeds: 1, checked: 0 };
    await expect(pool.runSystem(request)).rejects.toThrow(`(${file}:2)`);
  });

  it("doesn't start threads after it's closed", async () => {
    const first = new CampaignPool(1);
    const campaign = { experiment: experiment.id, values: {}, wanted: [], seeds: 200 };
    const interrupted = expect(first.run(campaign)).rejects.toThrow("A worker thread exited");
    await first.close();
    await interrupted;
    await expect(first.run(campaign)).rejects.toThrow("The worker threads were closed before the campaign ended.");
  });

  it("proves a claim and its control, and refutes both if their expectations are swapped", async () => {
    const evidence = await proveClaim(staleReadClaim, pool, { engine, date });
    expect(isProved(evidence)).toBe(true);
    expect(evidence.sides.claim.runs + evidence.sides.control.runs).toBe(240);
    const inverted: Claim = {
      ...staleReadClaim,
      expect: staleReadClaim.control.expect,
      control: { ...staleReadClaim.control, expect: staleReadClaim.expect },
    };
    const refuted = await proveClaim(claim(inverted), pool, { engine, date });
    expect(isProved(refuted)).toBe(false);
    expect([refuted.sides.claim.met, refuted.sides.control.met]).toEqual([false, false]);
  });
});

describe("evidence files", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-evidence-"));
  let evidence: Evidence;
  beforeAll(async () => {
    const run: CampaignRunner["run"] = ({ values, wanted, seeds }) =>
      Promise.resolve(runChunk(experiment, values, 1, seeds, wanted));
    evidence = await proveClaim(staleReadClaim, { run }, { engine, date });
  });

  it("are only current for the same claim and the same engine", () => {
    expect(isCurrent(evidence, staleReadClaim, engine)).toBe(true);
    expect(isCurrent(evidence, { ...staleReadClaim, description: "Something else." }, engine)).toBe(false);
    expect(isCurrent(evidence, { ...staleReadClaim, parameters: { readRepair: false, nodes: 5 } }, engine)).toBe(false);
    expect(isCurrent(evidence, { ...staleReadClaim, expect: violated("linearizable", { seeds: 121 }) }, engine)).toBe(
      false,
    );
    expect(isCurrent(evidence, staleReadClaim, { ...engine, digest: "ba9876543210" })).toBe(false);
  });

  it("round-trip, and leave no partial files", () => {
    writeEvidence(dir, evidence);
    expect(readEvidence(dir, staleReadClaim.id)).toEqual(evidence);
    const figure = { key: "0123456789ab", shown: { description: "} at the end", run: [1, 2.5, null] } };
    writeEvidence(dir, { ...evidence, figure });
    expect(readEvidence(dir, staleReadClaim.id)).toEqual({ ...evidence, figure });
    expect(readdirSync(dir).toSorted()).toEqual(["_proofs.json", `${staleReadClaim.id}.json`].toSorted());
    expect(readEvidence(dir, "another-claim")).toBeUndefined();
  });

  it("don't change when another engine gets the same result", () => {
    const file = join(dir, `${staleReadClaim.id}.json`);
    const before = readFileSync(file, "utf8");
    const regenerated = {
      ...readEvidence(dir, staleReadClaim.id)!,
      engine: { ...engine, digest: "ba9876543210" },
      date,
    };
    writeEvidence(dir, regenerated);
    expect(readFileSync(file, "utf8")).toBe(before);
    expect(readEvidence(dir, staleReadClaim.id)).toEqual(regenerated);
  });

  it("can be read in the first release's format until they're rewritten", () => {
    const edition = mkdtempSync(join(tmpdir(), "fieldbook-evidence-"));
    const seal = createHash("sha256").update(JSON.stringify(evidence)).digest("hex");
    const file = join(edition, `${staleReadClaim.id}.json`);
    writeFileSync(file, JSON.stringify({ ...evidence, seal }));
    expect(readEvidence(edition, staleReadClaim.id)).toEqual(evidence);
    writeFileSync(file, JSON.stringify({ ...evidence, seal, date: "2001-01-01" }));
    expect(() => readEvidence(edition, staleReadClaim.id)).toThrow(/was edited after it was written/);
    writeEvidence(edition, evidence);
    expect(readEvidence(edition, staleReadClaim.id)).toEqual(evidence);
  });

  it("are rejected with a hint when truncated or incomplete", () => {
    writeFileSync(join(dir, "cut.json"), '{"claim": "cu');
    writeFileSync(join(dir, "incomplete.json"), '{"claim": "incomplete"}');
    expect(() => readEvidence(dir, "cut")).toThrow(/cut\.json isn't JSON.*fieldbook verify cut --write/);
    const fullText = readFileSync(join(dir, `${staleReadClaim.id}.json`), "utf8");
    writeFileSync(join(dir, `${staleReadClaim.id}.json`), fullText.replace(/"met": true/, '"met": false'));
    expect(() => readEvidence(dir, staleReadClaim.id)).toThrow(/was edited after it was written\. Recreate it/);
    writeFileSync(join(dir, `${staleReadClaim.id}.json`), fullText);
    expect(() => readEvidence(dir, "incomplete")).toThrow(/is incomplete.*fieldbook verify incomplete --write/);
    writeFileSync(join(dir, "copied.json"), fullText);
    expect(() => readEvidence(dir, "copied")).toThrow(/has no line in _proofs\.json\. Recreate it/);
  });
});

it("reports the file and line of an invalid claim", async () => {
  const dir = join(mkdtempSync(join(tmpdir(), "fieldbook-claims-")), "book", "operate");
  mkdirSync(dir, { recursive: true });
  const lab = JSON.stringify(new URL("../index.ts", import.meta.url).href);
  const text = `import { claim, holds } from ${lab};\nexport const claims = [\n  claim({ id: "Not an id" }),\n];\n`;
  writeFileSync(join(dir, "wrong.claims.ts"), text);
  const message =
    'book/operate/wrong.claims.ts:3: Claim "Not an id": an ID must be lowercase, with hyphens between words.';
  await expect(import(pathToFileURL(join(dir, "wrong.claims.ts")).href)).rejects.toThrow(message);
});

it("identifies the engine by its version and its sources", () => {
  expect(engineIdentity()).toEqual(engineIdentity());
  expect(engineIdentity().digest).toMatch(/^[0-9a-f]{12}$/);
});
