import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { times } from "../records.fixture.ts";
import type { Service, Setup } from "./trial.fixture.ts";
import { callInOrder, logsOutOnFailure, runExperiment } from "./trial.fixture.ts";

const hangWrites = async (service: Service, setup: Setup = {}) =>
  (await runExperiment("timeout", service, { edge: { protocol: "tcp" }, config: { deadline: 3000 }, ...setup }))[0]!;

it.each([
  [[500], "passed", undefined],
  [[Infinity], "failed", undefined],
  [[500, 900, 700], "passed", 2],
  [[Infinity, 500], "failed", undefined],
  [[500, Infinity], "failed", 2],
  [[500, 4000, Infinity], "failed", 2],
  [[500, 500, Infinity], "failed", 3],
  // These end as quickly as a success, but they're errors.
  [[50, 60], "passed", 2],
  // The second one is only just late, which a stall could explain.
  [[500, 3010, Infinity], "unknown", 2],
])("writes with the timeouts %o are %s, at write %s", async (timeouts, result, write) => {
  const verdict = await hangWrites(callInOrder(...timeouts));
  expect([verdict.result, verdict.facts?.write]).toEqual([result, write]);
});

it.each([
  [50, "passed"],
  [51, "unknown"],
])("a request with %i writes that all time out is %s", async (count, result) => {
  expect((await hangWrites(callInOrder(...times(count, () => 50)))).result).toBe(result);
});

/** Returns a service that also sends a write that it doesn't wait for, after `position` others. */
const sendUnawaited =
  (position: number, timeouts: readonly number[]): Service =>
  async (request) => {
    const status = await callInOrder(...timeouts.slice(0, position))(request);
    if (status !== 200) return status;
    void request.link.call();
    await sleep(2);
    return callInOrder(...timeouts.slice(position))(request);
  };

it("needs no timeout for a goodbye message", async () => {
  const { result, summary } = await hangWrites(sendUnawaited(1, [500]));
  expect([result, summary]).toEqual(["passed", expect.not.stringContaining("writes")]);
});

it("doesn't pass a request whose only write is one that it doesn't wait for", async () => {
  expect((await hangWrites(sendUnawaited(0, []))).result).toBe("noted");
});

it("checks a later write whose failure is hidden by a slow fallback", async () => {
  const service: Service = async ({ link }) => {
    if ((await link.call({ timeout: 500 })).status === 200) await link.call({ timeout: 4000 });
    return 200;
  };
  expect(await hangWrites(service)).toMatchObject({ result: "failed", facts: { write: 2 } });
});

it("checks a later write after one whose timeout truncates the response", async () => {
  const service: Service = async ({ link }) => {
    if ((await link.call({ timeout: 500 })).status !== 200) return "truncated";
    return (await link.call()).status;
  };
  expect(await hangWrites(service)).toMatchObject({ result: "failed", facts: { write: 2 } });
});

it("reports a later write that couldn't be checked instead of a truncated response", async () => {
  const service: Service = async ({ link }) => {
    if ((await link.call({ timeout: 900 })).status !== 200) return "truncated";
    return (await link.call({ timeout: 500 })).status === 200 ? 200 : "closed";
  };
  const { result, facts } = await hangWrites(service);
  expect([result, facts?.write, facts?.truncated]).toEqual(["unknown", 2, undefined]);
});

it("ignores a write that starts after the response", async () => {
  const service: Service = async ({ link }) => {
    const { status } = await link.call({ timeout: 500 });
    await sleep(200);
    void sleep(10).then(() => link.call());
    return status;
  };
  const { result, facts } = await hangWrites(service);
  expect([result, facts?.write]).toEqual(["passed", undefined]);
});

it.each([
  [350, undefined],
  [351, true],
])("after a stall of %i ms, which may have shifted the writes, asks for a rerun: %s", async (stall, rerun) => {
  expect((await hangWrites(callInOrder(500), { conditions: { stall } })).rerun).toBe(rerun);
});

it("fails a service that crashes after its timeout", async () => {
  const service: Service = async ({ link, instance }) => {
    const { status } = await link.call({ timeout: 500 });
    if (status !== 200) void sleep(1550).then(() => (instance.exit = "code 1"));
    return status;
  };
  expect((await hangWrites(service)).summary).toBe("After the call hangs, the service exits (code 1).");
});

it("stops at the write whose worker exited", async () => {
  const { facts } = await hangWrites(callInOrder(500, 900), { killsWorker: true });
  expect(facts?.responseMs).toBe(500);
});

it.each([200, 503])("doesn't pass if a circuit breaker responds with %i and hides the later writes", async (status) => {
  let isOpen = false;
  const service: Service = async (request) => {
    if (isOpen) return status;
    isOpen = (await callInOrder(500, Infinity)(request)) !== 200;
    return isOpen ? 504 : 200;
  };
  const { result, summary } = await hangWrites(service);
  expect([result, summary]).toEqual(["unknown", expect.stringContaining("Calls didn't resume")]);
});

it("reaches the later writes of a service that logs the user out after a failure", async () => {
  const verdict = await hangWrites(logsOutOnFailure(callInOrder(500, Infinity)));
  expect(verdict).toMatchObject({ result: "failed", facts: { write: 2 } });
});
