import { seconds } from "@fieldbook/kernel";
import { readServiceGraph, startGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import { minute } from "../clock.ts";
import type { LogMessage } from "./logs.ts";
import { telemetryOptions, buildTelemetry } from "./telemetry.ts";

function simulateTelemetry(fault: string, messages?: readonly LogMessage[], now = 3 * minute) {
  const graph = readServiceGraph(
    `name: Shop
duration: 10 min
sources: { people: { arrivals: poisson 10/s, calls: { to: shop, timeout: 5 s } } }
services:
  shop:
    instances: 2
    concurrency: 50
    steps: [{ call: { to: orders, timeout: 100 ms, retry: { attempts: 2, backoff: fixed 10 ms } } }]
  orders: { instances: 2, concurrency: 50, steps: [{ work: 20 ms }] }
incidents: [{ ${fault}, at: 1 min, for: 1 h, description: secret cause }]`,
    "shop.yaml",
  );
  const live = startGraph(graph, 1, { slice: seconds(10), ...telemetryOptions });
  live.continueTo(now);
  return buildTelemetry({ graph }, live.look(), now, messages);
}

describe("a drill's telemetry", () => {
  const slow = simulateTelemetry("slow: orders, factor: 10");

  it("never names the fault", () => {
    expect(JSON.stringify(slow)).not.toMatch(/secret|slow/);
  });

  it("shows retries, timeouts, and the latency of failed requests", () => {
    const [shop, orders] = slow.services;
    expect([shop!.errorRate.series[0], shop!.errorRate.current, shop!.p50.current]).toEqual([0, 1, 210_000]);
    expect(orders!.rate.current / shop!.rate.current).toBeCloseTo(2, 1);
    const call = slow.calls.find(({ to }) => to === "orders")!;
    expect(call.timeoutRate / call.rate).toBeCloseTo(1, 1);
    expect(call.retryRate / call.rate).toBeCloseTo(0.5, 1);
  });

  it("reports the same rate for a source and its call at the end of the run", () => {
    const { sources, calls } = simulateTelemetry("slow: orders, factor: 2", [], 10 * minute);
    expect(calls.find(({ from }) => from === "people")!.rate).toBe(sources[0]!.rate.current);
  });

  it("logs a timeout at the instance that made the call", () => {
    const lines = slow.logs.map(({ level, instance, message }) => `${level} ${instance} ${message}`);
    expect(lines).toContain("WARN shop-1 call to orders failed: timed out attempt=2");
    expect(slow.logs.map(({ at }) => at)).toEqual(slow.logs.map(({ at }) => at).toSorted((a, b) => b - a));
  });

  it("nests each response under its attempt and marks the late ones", () => {
    const { rows } = slow.traces.filter(({ outcome }) => outcome === "failed")[1]!;
    expect(rows.map(({ depth, name, isLate }) => [depth, name.replace(/-\d/, ""), isLate])).toEqual([
      [0, "people", false],
      [1, "shop, attempt 1", false],
      [2, "shop", false],
      [3, "call orders", false],
      [4, "orders, attempt 1", false],
      [5, "orders", true],
      [4, "orders, attempt 2", false],
      [5, "orders", true],
    ]);
  });

  it("singles out a failing instance", () => {
    const { services, logs } = simulateTelemetry("errors: orders, instance: 2, share: 100 %");
    expect(services[1]!.instances.map(({ errorRate }) => errorRate)).toEqual([0, 1]);
    const errors = logs.filter(({ level, service }) => level === "ERROR" && service === "orders");
    expect(new Set(errors.map(({ instance }) => instance))).toEqual(new Set(["orders-2"]));
  });

  it("logs an authored message only while it's active", () => {
    const message = (text: string, from: number, until: number): LogMessage => ({
      service: "shop",
      level: "warn",
      text,
      from: seconds(from),
      until: seconds(until),
    });
    const messages = [message("once", 5, 5), message("ended", 10, 30), message("future", 181, 999)];
    const authored = simulateTelemetry("slow: orders, factor: 2", messages).logs.filter(
      ({ trace }) => trace === undefined,
    );
    expect(authored.map(({ at, message: text }) => `${at / seconds(1)} ${text}`)).toEqual([
      "29 ended",
      "10 ended",
      "5 once",
    ]);
  });
});
