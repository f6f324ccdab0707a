import { decodeCall } from "@fieldbook/processes/traffic";
import { expect, it } from "vitest";
import type { Tools } from "../backend.ts";
import { CallLog } from "../calls.ts";
import { add, createNormalizer, createRun, createStep, summarize } from "../checks/runs.fixture.ts";
import { listReadBackCases } from "./read-back-cases.ts";
import type { Service } from "./service.ts";

function createCommand(text: string) {
  const decoded = decodeCall("redis", Buffer.from(`${text}\r\n`))!;
  return new CallLog().add("a", { to: "redis", text, commits: 0, decoded });
}

const observe = (body: object, ...commands: string[]) => ({
  response: { status: 200, body },
  calls: commands.map(createCommand),
});
const old = { a: 1, b: 1 };
const fresh = { a: 2, b: 2 };
const week = "EX 604800";

it.each([
  { a: week, b: week, verdicts: ["review lost (redis:a, redis:b)"] },
  { a: "EX 60", b: week, verdicts: ["review lost (redis:b)"] },
  { a: "EX 60", b: "NX", verdicts: ["review lost (redis:b)"] },
  { a: "EX 60", b: "EX 900", verdicts: [] },
  { a: week, b: week, bestEffort: ["redis:a"], verdicts: ["review lost (redis:b)"] },
  { a: "EX 60", b: week, bestEffort: ["redis:b"], verdicts: [] },
  { a: week, b: week, last: { a: 2, b: 1 }, verdicts: ["review lost (redis:a, redis:b)"] },
  { a: week, b: week, last: fresh, verdicts: [] },
])("judges entries with $a and $b as $verdicts", async ({ a, b, bestEffort, last = old, verdicts }) => {
  const value = {
    first: observe(old),
    before: observe(old),
    write: observe({}, "DEL a:1 b:1"),
    fill: observe(fresh, `SET a:1 2 ${a}`, `SET b:1 2 ${b}`),
    hit: observe(fresh, "MGET a:1 b:1"),
  };
  const service = {
    normalizer: createNormalizer(),
    hasVirtualTime: true,
    listOwnCalls: () => value.write.calls,
    attempt: async () => ({ value }),
  } as unknown as Service;
  const bodies = [old];
  const tools = {
    watch: () => ({ calls: [] }),
    send: async () => ({ status: 200, body: bodies.shift() ?? last }),
    pause: async () => {},
    settle: async () => add(),
    endDiagram() {},
  } as unknown as Tools;
  const step = createStep("PUT /a", { bestEffort });
  const subject = { service, step, once: createRun(add(), 200), twice: undefined };
  const [item] = await listReadBackCases(subject, [step, createStep("GET /a", { role: "read" })]);
  const judge = await item?.script(tools);
  expect(summarize((await judge?.(false)) ?? [])).toEqual(verdicts);
});
