import { claims } from "@fieldbook/book";
import { engineIdentity } from "@fieldbook/lab/node";
import { describe, expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { snapshotRows } from "../data/snapshot.fixture.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { submitThread } from "../threads/submit-thread.ts";
import type { ThreadError } from "../threads/thread-error.ts";
import { updateThread } from "../threads/update-thread.ts";

import { Counterexamples } from "./counterexamples.ts";
import type { RunReplayer } from "./counterexamples.ts";
import { Replayer } from "./replayer.ts";
import { replayRun } from "./replay-run.ts";
import type { SubmittedRun, ReplayedRun } from "./submitted-run.ts";

const ada: Actor = { id: "ada", name: "Ada", role: "contributor" };
const engine = engineIdentity();

/** A claim that a property holds in every run. */
const universal = claims.find(({ expect: { kind } }) => kind === "holds")!;
const existential = claims.find(({ expect: { kind } }) => kind === "violated")!;
const measured = claims.find(({ expect: { kind } }) => kind === "agrees")!;

describe("replaying a submitted run", () => {
  const replay = (run: SubmittedRun): ReplayedRun => replayRun(run, engine);

  it("finds no contradiction if the property holds", () => {
    const { contradicts, message, traceHash } = replay({ claim: universal.id, side: "claim", values: {}, seed: 3 });
    expect(contradicts).toBe(false);
    expect(message).toContain("is not violated");
    expect(traceHash).toMatch(/^[0-9a-f]{16}$/);
  });

  it("finds no contradiction if the run disables the mechanism", () => {
    const values = universal.control.parameters as Record<string, string | number | boolean>;
    const { contradicts, message } = replay({ claim: universal.id, side: "claim", values, seed: 3 });
    expect(contradicts).toBe(false);
    expect(message).toContain("so it doesn't contradict the claim");
  });

  it("finds no contradiction outside the claim's conditions, even if the property is violated", () => {
    const everythingLost = replay({ claim: "gossip-converges", side: "claim", values: { loss: 100 }, seed: 1 });
    expect(everythingLost).toMatchObject({ contradicts: false });
    expect(everythingLost.message).toContain("“message loss” at 20%, and this run has 100%");
    const twoDays = { partitionMinutes: 2_880, devices: 100 };
    const tooLong = replay({ claim: "half-a-lifetime-of-grace", side: "claim", values: twoDays, seed: 1 });
    expect(tooLong).toMatchObject({ contradicts: false });
    expect(tooLong.message).toContain("at 28 min, and this run has 2880 min");
  });

  it("accepts any value for parameters the claim leaves open", () => {
    const { message } = replay({ claim: "abd-is-linearizable", side: "claim", values: { loss: 30 }, seed: 1 });
    expect(message).toContain('and loss 30 instead of 1, "linearizable" is not violated');
  });

  it("never contradicts an existence claim or a claim about a mean", () => {
    for (const { id } of [existential, measured]) {
      expect(replay({ claim: id, side: "claim", values: {}, seed: 1 }).contradicts, id).toBe(false);
    }
  });

  it("rejects an unknown claim or parameter with a helpful message", () => {
    const run = { claim: universal.id, side: "claim", values: {}, seed: 1 } as const;
    expect(() => replay({ ...run, claim: "none" })).toThrow('Unknown claim "none".');
    expect(() => replay({ ...run, values: { none: 1 } })).toThrow(/Unknown parameter "none"/);
    const counterexample = { format: "fieldbook counterexample 2", system: "none" } as const;
    expect(() => replay({ counterexample })).toThrow(/none/);
    expect(() => replay({ counterexample: { ...counterexample, system: "raft" } })).toThrow(/"property"/);
  });

  it("uses a worker thread that's terminated on timeout", { timeout: 30_000 }, async () => {
    const run = { claim: universal.id, side: "claim", values: {}, seed: 3 } as const;
    const [first, second] = await Promise.all([new Replayer().replay(run), new Replayer().replay(run)]);
    expect(first).toEqual(second);
    expect(first).toEqual(replay(run));
    await expect(new Replayer().replay({ ...run, claim: "none" })).rejects.toThrow('Unknown claim "none".');
    await expect(new Replayer(1).replay(run)).rejects.toThrow(/took longer/);
  });

  it("is rejected when the queue is full", { timeout: 30_000 }, async () => {
    const replayer = new Replayer(5);
    const run = { claim: universal.id, side: "claim", values: {}, seed: 3 } as const;
    const results = await Promise.allSettled(Array.from({ length: 10 }, async () => replayer.replay(run)));
    const reasons = results.map((item) => (item.status === "rejected" ? (item.reason as Error).name : "fulfilled"));
    expect(reasons.filter((name) => name === "ReplayerBusyError")).toHaveLength(2);
  });
});

/** A fake replayer in which the claim can be false, since none of the real claims are. */
class FakeReplayer implements RunReplayer {
  engine = "a".repeat(12);
  contradicts = true;

  async replay(): Promise<ReplayedRun> {
    const details = { claim: "never-stale", system: null, traceHash: "0".repeat(16) };
    const message = "In the run with seed 17 a read returns 1 after 2 was written.";
    return { ...details, contradicts: this.contradicts, message, engine: { version: "1", digest: this.engine } };
  }
}

describeEachStore(({ migratedSettings }) => {
  const run = { claim: "never-stale", seed: 17 };
  const submission = { kind: "counterexample", chapter: "physics/consistency-models", body: "Look.", run } as const;

  it("keeps a settled dispute's result when it replays another", async () => {
    const store = await openFieldbookStore(await migratedSettings());
    const replayer = new FakeReplayer();
    const subjects = { resolver: undefined, counterexamples: new Counterexamples(store, replayer) };
    await submitThread(store, subjects, ada, submission);
    const { threadId } = await submitThread(store, subjects, ada, submission);
    await updateThread(store, { ...ada, role: "editor" }, threadId, 1, { state: "resolved", reason: "Fixed." });
    const settled = await snapshotRows(store, threadId);
    replayer.contradicts = false;
    expect(await subjects.counterexamples.replayAll()).toEqual({ replayed: 1, noLongerReproduced: 1 });
    expect(await snapshotRows(store, threadId)).toEqual(settled);
    await store.close();
  });

  it("disputes a claim until someone settles it with a reason", async () => {
    const store = await openFieldbookStore(await migratedSettings());
    const replayer = new FakeReplayer();
    const counterexamples = new Counterexamples(store, replayer);
    const subjects = { resolver: undefined, counterexamples };
    const { threadId } = await submitThread(store, subjects, ada, submission);
    const [dispute] = await counterexamples.disputes();
    expect(dispute).toMatchObject({ claim: "never-stale", threadId, reproduced: true, engine: replayer.engine });

    // A new engine replays the run. Even if it no longer fails, a person must settle the dispute.
    replayer.engine = "b".repeat(12);
    replayer.contradicts = false;
    expect(await counterexamples.replayAll(["another"])).toEqual({ replayed: 0, noLongerReproduced: 0 });
    expect(await counterexamples.replayAll()).toEqual({ replayed: 1, noLongerReproduced: 1 });
    expect(await counterexamples.disputes()).toMatchObject([{ reproduced: false, engine: replayer.engine }]);

    await expect(updateThread(store, ada, threadId, 1, { kind: "question" })).rejects.toMatchObject({ field: "kind" });
    await expect(updateThread(store, ada, threadId, 1, { state: "resolved" })).rejects.toMatchObject({
      field: "reason",
    });
    const editor = { ...ada, id: "p-eve", name: "Eve", role: "editor" } as const;
    const fixed = { state: "resolved", reason: "Fixed by the new engine." } as const;
    const contributor = { ...ada, role: "contributor" } as const;
    await expect(updateThread(store, contributor, threadId, 1, fixed)).rejects.toMatchObject({
      problem: "not-allowed",
    });
    await updateThread(store, editor, threadId, 1, fixed);
    expect(await counterexamples.disputes()).toEqual([]);
    await expect(updateThread(store, editor, threadId, 2, { state: "open" })).rejects.toMatchObject({
      field: "reason",
    });
    await updateThread(store, editor, threadId, 2, { state: "open", reason: "Not fixed after all." });
    expect(await counterexamples.disputes()).toHaveLength(1);
    await store.close();
  });

  it("rejects a counterexample that has no run or contradicts nothing", async () => {
    const store = await openFieldbookStore(await migratedSettings());
    const replayer = new FakeReplayer();
    replayer.contradicts = false;
    const subjects = { resolver: undefined, counterexamples: new Counterexamples(store, replayer) };
    const submitAndCatch = async (change: object): Promise<ThreadError> =>
      submitThread(store, subjects, ada, { ...submission, ...change }).then(
        () => expect.unreachable(),
        (error: ThreadError) => error,
      );
    expect(await submitAndCatch({ run: undefined })).toMatchObject({ problem: "invalid", field: "run" });
    expect(await submitAndCatch({ run: { claim: "x" } })).toMatchObject({ problem: "invalid" });
    expect((await submitAndCatch({})).message).toContain("doesn't contradict anything");
    expect(await store.db.selectFrom("thread").select("id").execute()).toEqual([]);
    await store.close();
  });
});
