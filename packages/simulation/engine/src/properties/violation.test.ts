import { expect, it } from "vitest";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "../nodes/node.ts";
import type { FormerWording } from "./former-wording.ts";
import { simulate } from "../simulation/simulate.ts";
import { createViolation } from "./violation.ts";
import type { Violation } from "./violation.ts";

const node = defineNode<object, { readonly type: "ping" }, never, null>({
  name: "idle",
  durable: [],
  init: () => ({}),
  on: { ping() {} },
});

const runUntil = (found: Violation | string, wording?: FormerWording) =>
  simulate(
    {
      node,
      config: null,
      nodes: 1,
      faults: [],
      network: calmNetwork(1_000),
      until: 100_000,
      workload: {
        clients: 1,
        timeout: 10_000,
        next: () => ({ f: "ping", input: null, body: { type: "ping" as const }, node: 0, think: 0 }),
        complete: () => ({ outcome: "ok", output: null }),
      },
      watchers: [() => found],
      formerWording: [wording],
    },
    1,
  );

const lost = createViolation("lost-key", "{node} lost {key}.", { node: "n1", key: 7 });

it("reports the code, values, and message", () => {
  expect(runUntil(lost).alarm).toMatchObject({
    message: "n1 lost 7.",
    violation: { code: "lost-key", values: { key: 7 } },
  });
});

it("hashes the code and values, but not the message", () => {
  const { traceHash } = runUntil(lost);
  expect(runUntil(createViolation("lost-key", "{key} is gone.", { key: 7, node: "n1" })).traceHash).toBe(traceHash);
  expect(runUntil({ ...lost, code: "stale-key" }).traceHash).not.toBe(traceHash);
  expect(runUntil({ ...lost, values: { node: "n1", key: 8 } }).traceHash).not.toBe(traceHash);
});

it("keeps the hash of a violation that was released as a sentence", () => {
  expect(runUntil(lost, [["lost-key", "{node} forgot {key}."]]).traceHash).toBe(runUntil("n1 forgot 7.").traceHash);
  expect(runUntil(lost, [["other", "{node} forgot {key}."]]).traceHash).toBe(runUntil(lost).traceHash);
});

it("inserts values as plain text", () => {
  expect(createViolation("odd", "{a} {b} {toString}", { a: "{b} $&", b: 0 }).message).toBe("{b} $& 0 {toString}");
});
