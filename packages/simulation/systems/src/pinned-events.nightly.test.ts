import type { System } from "@fieldbook/engine";
import { TraceKind } from "@fieldbook/engine";
import { hashPlain } from "@fieldbook/kernel";
import { afterEach, describe, expect, it } from "vitest";
import { causalBroadcast } from "./causal-broadcast/causal-broadcast.ts";
import { chainReplication } from "./chain-replication/chain-replication.ts";
import { leaseWithFencing } from "./lease-with-fencing/lease-with-fencing.ts";
import { lwwRegister } from "./lww-register/lww-register.ts";
import { multiPaxos } from "./multi-paxos/multi-paxos.ts";
import { orSet } from "./or-set/or-set.ts";
import { partitionedLog } from "./partitioned-log/partitioned-log.ts";
import { primaryBackup } from "./primary-backup/primary-backup.ts";
import { raft } from "./raft/raft.ts";
import { saga } from "./saga/saga.ts";
import { singleDecreePaxos } from "./single-decree-paxos/single-decree-paxos.ts";
import { snapshotIsolation } from "./snapshot-isolation/snapshot-isolation.ts";
import { twoPhaseCommit } from "./two-phase-commit/two-phase-commit.ts";
import { viewstampedReplication } from "./viewstamped-replication/viewstamped-replication.ts";
import { restoreHandlers, dropMessages } from "./bugs.fixture.ts";
import { findSystem, systems } from "./systems.ts";

/**
 * Pins the events in a few runs of each correct system. The engine compares a mutant with the correct node, so if an
 * accidental change to the correct node is masked by later messages, only this test catches it.
 *
 * Node state is omitted, so a protocol can be refactored or drop a config option. If you deliberately change a protocol,
 * its workload, its faults, or the engine, regenerate that system's events:
 *
 *     npx vitest run packages/simulation/systems/src/pinned-events.nightly.test.ts -t raft -u
 */
const seeds = 20;

/** Trace kinds that aren't pinned: human-readable text and final node state. */
const ignoredKinds: ReadonlySet<number> = new Set([TraceKind.log, TraceKind.mark, TraceKind.end, TraceKind.alarm]);

/** Hashes a run's sends, receives, timers, and responses to eight hex digits. */
function hashEvents(system: System, seed: number): string {
  const plan = { ...system.plan({}, seed), pastSteps: true } as const;
  const { run } = system.run(plan, seed, { record: true, causes: true, changesUntil: 0 });
  const events = run.trace
    .filter(({ kind }) => !ignoredKinds.has(kind))
    .map(({ time, kind, a, b, c }) => [time, kind, a, b, c]);
  const bodies = run.handled.map(({ body }) => body);
  const responses = run.history.map(({ input, output, outcome }) => [input, output, outcome]);
  return (hashPlain([events, bodies, responses]) >>> 0).toString(16).padStart(8, "0");
}

const correctHashes = new Map<string, string>();

/** Hashes a run of the unmodified system, once for all tests. */
function hashCorrectEvents(system: System, seed: number): string {
  const key = `${system.id} ${seed}`;
  if (!correctHashes.has(key)) correctHashes.set(key, hashEvents(system, seed));
  return correctHashes.get(key)!;
}

it.each(systems.map((system) => [system.id, system] as const))("%s produces its pinned events", (_id, system) => {
  const events = Array.from({ length: seeds }, (_, index) => hashCorrectEvents(system, index + 1));
  expect(events.join(" ")).toMatchSnapshot();
});

describe("the pinned events reveal a dropped message, even if later messages make up for it:", () => {
  afterEach(restoreHandlers);

  it.each([
    [
      "viewstamped-replication",
      viewstampedReplication,
      "start-view-change do-view-change start-view prepare-ok get-state recovery-response write_ok",
    ],
    ["raft", raft, "request_vote request_vote_reply append_entries append_entries_reply forward error"],
    ["multi-paxos", multiPaxos, "prepare promise accept accepted decision heartbeat catch-up write_ok"],
    ["single-decree-paxos", singleDecreePaxos, "prepare promise rejected accept accepted"],
    ["partitioned-log", partitionedLog, "fetch_ok diverging alter alter_ok produce commit"],
    ["primary-backup", primaryBackup, "forward"],
    ["snapshot-isolation", snapshotIsolation, "resolve prewrite_ok get prewrite commit error"],
    ["chain-replication", chainReplication, "update confirm"],
    ["lease-with-fencing", leaseWithFencing, "get put put_ok release"],
    ["two-phase-commit", twoPhaseCommit, "decision done inquire"],
    ["causal-broadcast", causalBroadcast, "item missing"],
    ["saga", saga, "step step-done step-refused compensate compensated booked"],
    ["or-set", orSet, "merge_ok"],
    ["lww-register", lwwRegister, "merge_ok"],
  ] as const)("%s", (id, node, types) => {
    const system = findSystem(id);
    for (const type of types.split(" ")) {
      const isDetected = Array.from({ length: seeds }, (_, index) => index + 1).some((seed) => {
        const pinned = hashCorrectEvents(system, seed);
        dropMessages(node, type);
        const events = hashEvents(system, seed);
        restoreHandlers();
        return events !== pinned;
      });
      expect([type, isDetected]).toEqual([type, true]);
    }
  });
});
