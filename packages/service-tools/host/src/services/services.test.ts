import { keyedRandom } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import type { AnyBody } from "../workload.ts";
import { services } from "./services.ts";

/** Returns a function that sends requests to a service, with seeded randomness. */
function start(name: string, seed = 1): (client: string, body: AnyBody) => AnyBody {
  const service = services.find((candidate) => candidate.name === name)!;
  const state = service.init();
  const random = keyedRandom(seed);
  let draws = 0;
  return (client, body) => service.serve(state, client, body, (bound) => random.below(bound, 0, (draws += 1)));
}

test("lin-kv's cas ignores the order of an object's fields", () => {
  const send = start("lin-kv");
  expect(send("n1", { type: "read", key: "a" })).toMatchObject({ type: "error", code: 20 });
  expect(send("n1", { type: "cas", key: "a", from: 0, to: { x: 1, y: [2] }, create_if_not_exists: true })).toEqual({
    type: "cas_ok",
  });
  expect(send("n2", { type: "cas", key: "a", from: { y: [2], x: 1 }, to: 3 })).toEqual({ type: "cas_ok" });
  expect(send("n2", { type: "cas", key: "a", from: 4, to: 5 })).toMatchObject({ type: "error", code: 22 });
  expect(send("n1", { type: "read", key: "a" })).toEqual({ type: "read_ok", value: 3 });
});

test("seq-kv may be stale, but reads are monotonic and no increment is lost", () => {
  let staleCount = 0;
  for (let seed = 1; seed <= 10; seed += 1) {
    const send = start("seq-kv", seed);
    let last = -1;
    for (let value = 0; value < 60; value += 1) {
      expect(send("n1", { type: "write", key: "a", value })).toEqual({ type: "write_ok" });
      const { value: read = -1 } = send("n2", { type: "read", key: "a" });
      if (read !== value) staleCount += 1;
      expect(read).toBeGreaterThanOrEqual(last);
      expect(read).toBeGreaterThanOrEqual(value - 32);
      last = Number(read);
    }
    expect(send("n1", { type: "cas", key: "a", from: 59, to: 60 })).toEqual({ type: "cas_ok" });
    expect(send("n1", { type: "read", key: "a" })["value"]).toBe(60);
  }
  expect(staleCount).toBeGreaterThan(50);
});

test("seq-kv may accept a no-op write against a stale state", () => {
  const send = start("seq-kv");
  let staleCount = 0;
  for (let value = 0; value < 60; value += 1) {
    send("n1", { type: "write", key: "a", value });
    const { value: read } = send("n2", { type: "read", key: "a" });
    const { type } = send("n2", { type: "cas", key: "a", from: read, to: read });
    if (type === "cas_ok" && read !== value) staleCount += 1;
  }
  expect(staleCount).toBeGreaterThan(5);
});

test("lww-kv loses writes but converges, and lin-tso counts up", () => {
  const send = start("lww-kv");
  for (let value = 0; value < 20; value += 1) send("n1", { type: "write", key: "a", value });
  const reads = Array.from({ length: 40 }, () => send("n2", { type: "read", key: "a" })["value"]);
  expect(new Set(reads.slice(-10)).size).toBe(1);
  const tso = start("lin-tso");
  expect([tso("n1", { type: "ts" }), tso("n2", { type: "ts" })].map(({ ts }) => ts)).toEqual([0, 1]);
});
