import type { Fault } from "@fieldbook/engine";
import { runSystem } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { primaryBackupBugs, primaryBackupSystem } from "./primary-backup-bugs.ts";
import { correctSystem, primaryBackup } from "./primary-backup.ts";
import type { PrimaryBackupRequest, PrimaryBackupState } from "./primary-backup.ts";

const run = (script: Script<PrimaryBackupRequest>, node = primaryBackup): ScriptRun<PrimaryBackupState> =>
  runScript(node, correctSystem.config, { nodes: 4, ...script });

const request = (at: number, node: number, body: KeyValueRequest): Step<PrimaryBackupRequest> => [at, node, body];
const write = (at: number, node: number, value: number) => request(at, node, { type: "write", key: 0, value });
const read = (at: number, node: number) => request(at, node, { type: "read", key: 0 });
const crash = (node: string, from: number, until: number): Fault => ({
  kind: "crash",
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

describe("primary-backup replication", () => {
  it("starts with a lone primary, then adds a backup in the next view", () => {
    const { nodes } = run({ clients: [], until: 300 });
    expect(nodes[0]!.state.service).toEqual({ view: { number: 2, primary: "n2", backup: "n3" }, confirmed: true });
  });

  it("stores an acknowledged write on both servers", () => {
    const { nodes, history } = run({ clients: [[write(200, 2, 7)]] });
    expect(history[0]!.outcome).toBe("ok");
    expect(nodes.slice(1, 3).map(({ state }) => state.data.value)).toEqual([7, 7]);
  });

  it("rejects requests to a server that isn't the primary", () => {
    const { history } = run({ clients: [[write(200, 3, 7)]] });
    expect(history[0]!.outcome).toBe("fail");
  });

  it("promotes the backup after the primary crashes, with every acknowledged write", () => {
    const { nodes, history } = run({ clients: [[write(200, 2, 7), read(700, 3)]], faults: [crash("n2", 300, 950)] });
    expect(listOutputs({ history })).toEqual([null, 7]);
    expect(nodes[0]!.state.service.view).toMatchObject({ primary: "n3", backup: "n4" });
  });

  it("loses an acknowledged write if it doesn't wait for the backup", () => {
    const script = {
      clients: [[write(200, 2, 7), read(700, 3)]],
      faults: [
        { kind: "one-way-partition", at: milliseconds(190), until: milliseconds(300), from: ["n2"], to: ["n3"] },
        crash("n2", 240, 950),
      ] as const,
    };
    const acksEarly = injectBug(primaryBackup, primaryBackupBugs[0]!.overrides!);
    expect(listOutputs(run(script, acksEarly))).toEqual([null, null]);
    // The correct primary doesn't acknowledge the write before it crashes.
    expect(run(script).history[0]!.outcome).not.toBe("ok");
  });

  it("doesn't reuse a forwarded update's sequence number after a crash", () => {
    // The backup has the 7 when the primary crashes, before its acknowledgment arrives at 215 ms.
    const { history } = run({
      clients: [[write(200, 2, 7)], [write(230, 2, 8), read(800, 3)]],
      faults: [crash("n2", 212, 214), crash("n2", 400, 950)],
    });
    expect(history.find(({ f }) => f === "read")?.output).toBe(8);
  });

  it("waits for the view if a crash persisted the data without it (regression, seed 95155)", () => {
    expect(runSystem(primaryBackupSystem, { seed: 95_155 }).message).toBe("All properties hold.");
  });

  it("only applies a compare-and-set if the value matches", () => {
    const cas = (at: number, from: number, to: number) => request(at, 2, { type: "cas", key: 0, from, to });
    const { history } = run({ clients: [[write(200, 2, 7), cas(300, 6, 9), cas(400, 7, 8), read(500, 2)]] });
    expect(history.map(({ outcome }) => outcome)).toEqual(["ok", "fail", "ok", "ok"]);
    expect(history.at(-1)?.output).toBe(8);
  });
});
