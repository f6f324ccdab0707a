import { describe, expect, it } from "vitest";
import { Rejected } from "../recorder.ts";
import type { Run } from "../report/report.ts";
import { Sandbox } from "../sandbox.ts";
import { failover } from "./failover.ts";
import type { FailoverServers } from "./failover.ts";
import type { Fault } from "./fault.ts";
import { pausedLockHolder } from "./paused-lock-holder.ts";
import { staleRead } from "./stale-read.ts";
import type { LaggingServers } from "./stale-read.ts";

type Servers = FailoverServers & LaggingServers;

/** An in-memory primary and replica. A synchronous write waits until the replica has it. */
function mockReplicas(isSynchronous: boolean, overrides: Partial<Servers> = {}): () => Promise<Servers> {
  const replica: number[] = [];
  const pendingWrites: { value: number; ack: PromiseWithResolvers<void> }[] = [];
  let isInterrupted = false;
  const servers: Servers = {
    async add(value) {
      if (!isInterrupted) return replica.push(value);
      pendingWrites.push({ value, ack: Promise.withResolvers() });
      return isSynchronous && pendingWrites.at(-1)!.ack.promise;
    },
    read: async () => [...replica],
    interrupt: () => (isInterrupted = true),
    isWaiting: async () => isSynchronous && pendingWrites.length > 0,
    resume() {
      for (const { value, ack } of pendingWrites.splice(0)) ack.resolve(void replica.push(value));
    },
    promote: async () => isSynchronous && pendingWrites.forEach(({ ack }) => ack.reject(new Error("connection reset"))),
    addAfterPromotion: async (value) => replica.push(value),
    ...overrides,
  };
  return async () => servers;
}

const run = (fault: Fault): Promise<Run> =>
  Sandbox.use({ paths: new Map() }, new AbortController().signal, (sandbox) => fault.run(sandbox, "it"));

describe.each([
  ["failover", failover],
  ["a stale read", staleRead],
])("%s", (_, fault) => {
  it.each(["weak", "strong"] as const)("is observed with asynchronous replication that's labeled %s", async (label) => {
    expect((await run(fault(mockReplicas(false), { it: label }))).outcome).toBe("observed");
  });

  it("isn't observed if the write blocks", async () => {
    expect(await run(fault(mockReplicas(true), { it: "strong" }))).toMatchObject({
      outcome: "not observed",
      detail: "the write blocked on the replica",
    });
  });

  it("has no verdict if the fault had no effect", async () => {
    await expect(run(fault(mockReplicas(true, { interrupt() {} }), { it: "strong" }))).rejects.toThrow("had no effect");
  });

  it("has no verdict if the database is down", async () => {
    const servers = mockReplicas(true, { add: () => Promise.reject(new Rejected("shutting down")) });
    await expect(run(fault(servers, { it: "strong" }))).rejects.toThrow("required request failed");
  });
});

it("records an error as an unknown outcome, not as a failure", async () => {
  const { history } = await run(failover(mockReplicas(true), { it: "strong" }));
  expect(history!.events.filter(({ value }) => value === 2).map(({ type }) => type)).toEqual(["invoke", "info"]);
});

describe("a paused lock holder", () => {
  function mockLockServer(lateWrite?: Error) {
    let list = [] as readonly number[];
    let holder = 0;
    return async () => ({
      tryLock: async () => String(++holder),
      read: async () => list,
      async write(values: readonly number[], token: string) {
        if (lateWrite !== undefined && token !== String(holder)) throw lateWrite;
        list = values;
      },
    });
  }

  it("loses a write unless the late write is rejected", async () => {
    expect((await run(pausedLockHolder(mockLockServer(), { it: "weak" }))).outcome).toBe("observed");
    const fenced = pausedLockHolder(mockLockServer(new Rejected("expired")), { it: "strong" });
    expect((await run(fenced)).outcome).toBe("not observed");
  });

  it("has no verdict if the late write never reached the server", async () => {
    await expect(run(pausedLockHolder(mockLockServer(new Error("reset")), { it: "strong" }))).rejects.toThrow(
      "unknown",
    );
  });
});
