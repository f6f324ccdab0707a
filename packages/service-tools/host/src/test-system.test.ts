import { defineNode, runSystem } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import { noLatency, testSystem } from "./test-system.ts";
import type { TestedNode } from "./test-system.ts";
import type { AnyBody, TestSettings } from "./workload.ts";
import { echo } from "./workloads/echo.ts";

const settings: TestSettings = {
  nodes: 2,
  clients: 2,
  operations: 10,
  latency: 0,
  topology: {},
  keyCount: undefined,
  maxTxnLength: 4,
  maxWritesPerKey: 16,
  consistency: ["strict-serializable"],
};

const createEchoNode = (respond: (text: unknown) => string): TestedNode =>
  defineNode<object, AnyBody, AnyBody>({
    name: "echo",
    durable: [],
    init: () => ({}),
    on: {},
    receive: (_state, { src, body }, ctx) =>
      ctx.send(src, { type: "echo_ok", echo: respond((body as AnyBody)["echo"]), in_reply_to: body.msg_id! }),
  });

const getVerdict = (node: TestedNode): string => {
  const latency = { nodes: noLatency, clients: noLatency };
  const system = testSystem(echo, node, { settings, duration: milliseconds(1_000), latency });
  const { run, verdict } = runSystem(system, { seed: 1, faults: "calm" });
  expect(run.history).toHaveLength(20);
  return verdict;
};

test("checks engine nodes the same way as programs", () => {
  expect(getVerdict(createEchoNode(String))).toBe("holds");
  expect(getVerdict(createEchoNode((text) => String(text).toUpperCase()))).toBe("violated");
});
