import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Fault } from "../faults/fault.ts";
import type { Body } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "./node.ts";
import { simulate } from "../simulation/simulate.ts";

type Requests = Body & { readonly type: "store"; readonly value: number; readonly sync: boolean };

interface State {
  /** The records read since the last start, as "value@file:index". */
  read: string[] | null;
  syncResults: string[];
}

/** Appends to a file and syncs on request, and reads the file at startup. */
const recorder = defineNode<State, Requests, Body & { readonly type: "store_ok" }>({
  name: "recorder",
  durable: [],
  init: () => ({ read: null, syncResults: [] }),
  start: (_state, ctx) => ctx.disk.read("log", "loaded"),
  on: {
    store(_state, { body }, ctx) {
      ctx.disk.append("log", [body.value, ctx.checksum(body.value)]);
      if (body.sync) ctx.disk.fsync("synced", body.value);
    },
  },
  disk: {
    loaded(state, { ok, records }, _data, ctx) {
      state.read = ok
        ? records.map(({ data, file, index }) => {
            const [value, checksum] = data as readonly [number, number];
            return checksum === ctx.checksum(value) ? `${value}@${file}:${index}` : "corrupt";
          })
        : ["no file"];
    },
    synced(state, { ok }, value) {
      state.syncResults.push(`${value} ${ok ? "synced" : "not synced"}`);
    },
  },
});

/** Stores 1 at 10 ms, 2 at 20 ms, and so on. Returns the last read and the disk's responses. */
function runStores(sync: readonly boolean[], faults: readonly Fault[] = [], seed = 1): State {
  const run = simulate(
    {
      node: recorder,
      config: undefined,
      nodes: 1,
      network: calmNetwork(milliseconds(1)),
      faults,
      workload: {
        clients: 1,
        timeout: milliseconds(5),
        next: (_client, k) =>
          k < sync.length
            ? {
                f: "store",
                input: k + 1,
                body: { type: "store" as const, value: k + 1, sync: sync[k]! },
                node: 0,
                think: 0,
                notBefore: milliseconds(10 * (k + 1)),
              }
            : undefined,
        complete: () => ({ outcome: "ok", output: null }),
      },
      until: milliseconds(200),
      outliveClients: true,
    },
    seed,
  );
  return run.nodes[0]!.state as State;
}

const crash: Fault = { kind: "crash", at: milliseconds(50), until: milliseconds(60), node: "n1" };

describe("files", () => {
  it("report a missing file and acknowledge a sync", () => {
    expect(runStores([true])).toEqual({ read: ["no file"], syncResults: ["1 synced"] });
  });

  it("preserve the order and location of synced records across a crash", () => {
    expect(runStores([false, true], [crash]).read).toEqual(["1@log:0", "2@log:1"]);
  });

  it("lose a suffix of the unsynced records in a crash, and may tear the one being written", () => {
    const survivors = Array.from({ length: 40 }, (_, seed) =>
      runStores([true, false, false], [crash], seed).read!.join(" "),
    );
    const outcomes = new Set(survivors);
    expect(outcomes).toContain("1@log:0");
    expect(outcomes).toContain("1@log:0 2@log:1 3@log:2");
    expect(outcomes).toContain("1@log:0 corrupt");
    expect(survivors.every((text) => text.startsWith("1@log:0"))).toBe(true);
  });

  it("aren't written while the disk is full, and the sync reports that", () => {
    const full: Fault = { kind: "full-disk", at: milliseconds(15), until: milliseconds(30), node: "n1" };
    expect(runStores([true, true, true], [full]).syncResults).toEqual(["1 synced", "2 not synced", "3 synced"]);
    expect(runStores([true, true, true], [full, crash]).read).toEqual(["1@log:0", "3@log:1"]);
  });

  it("lose records that a lost sync acknowledged", () => {
    const lost: Fault = { kind: "lost-fsync", at: milliseconds(15), until: milliseconds(70), node: "n1" };
    const survivors = Array.from(
      { length: 20 },
      (_, seed) => runStores([true, true, true], [lost, crash], seed).read!.length,
    );
    expect(Math.min(...survivors)).toBe(1);
  });

  it("detect bit rot by the record's checksum", () => {
    const rot: Fault = { kind: "bit-rot", at: milliseconds(40), until: milliseconds(40), node: "n1", pick: 1 };
    expect(runStores([true, true, true], [rot, crash]).read).toEqual(["1@log:0", "corrupt", "3@log:2"]);
  });

  it("respond later on a slow disk", () => {
    const slow: Fault = { kind: "slow-disk", at: 0, until: milliseconds(100), node: "n1", by: milliseconds(45) };
    expect(runStores([true], [slow, crash]).syncResults).toEqual([]);
    expect(runStores([true], [slow]).syncResults).toEqual(["1 synced"]);
  });

  it("reject a record past the end of the file", () => {
    const outOfBounds = {
      ...recorder,
      start: (_: State, ctx: Parameters<NonNullable<typeof recorder.start>>[1]) => ctx.disk.write("log", 3, 0),
    };
    const input = { node: outOfBounds, config: undefined, nodes: 1, network: calmNetwork(1), faults: [], until: 1 };
    const workload = {
      clients: 0,
      timeout: 1,
      next: () => undefined,
      complete: () => ({ outcome: "ok", output: null }) as const,
    };
    expect(() => simulate({ ...input, workload }, 1)).toThrow('record 3 of "log", because its length is 0');
  });
});
