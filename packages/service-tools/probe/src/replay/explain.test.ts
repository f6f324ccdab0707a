import { decodeCall, decodeMysql } from "@fieldbook/processes/traffic";
import { expect, it } from "vitest";
import type { Action, Attempt, Script, Tools } from "../backend.ts";
import { CallLog } from "../calls.ts";
import type { Call } from "../calls.ts";
import { raise } from "../checks/alarm.ts";
import { add, createNormalizer, createRun, createStep, update } from "../checks/runs.fixture.ts";
import { buildReport, formatText } from "../report/report.ts";
import { createContext } from "../search/context.ts";
import { Findings } from "../search/findings.ts";

/** Redis commands are in uppercase. */
function toCalls(texts: readonly string[]): Call[] {
  const log = new CallLog();
  return texts.map((text) => {
    const words = text.split(" ").map((word) => `$${word.length}\r\n${word}\r\n`);
    const decoded = /^[A-Z]/.test(text)
      ? decodeCall("redis", Buffer.from(`*${words.length}\r\n${words.join("")}`))!
      : decodeMysql(text);
    return log.add("1", { to: "db", text, decoded, commits: Number(decoded.isWrite) });
  });
}

const secret = "hunter2-0123456789";
const step = { ...createStep("POST /a", { body: secret }), secrets: [["{{$processEnv TOKEN}}", secret]] as const };

/** Reports a race on accounts.cents, in which the last of the `held` calls is trapped. */
async function report(
  held: string[],
  rival: string[],
  actions: (Action | undefined)[] = ["hold"],
  unknown: string[] = [],
) {
  const calls = toCalls([...held, ...rival]);
  const changes = createNormalizer().apply(update("accounts", { cents: 1 }, { cents: 2 }));
  const states = [{ label: "", changes: [`${secret.slice(0, 12)}...`], bodies: [`bad ${secret}`] }];
  const tools = { overlap: async () => ({ calls }) } as unknown as Tools;
  const references = {
    context: createContext(
      { steps: [step] },
      [],
      new Set(toCalls(["select * from accounts"]).map(({ label }) => label)),
    ),
    close: async () => {},
    attempt: async <Value>(script: Script<Value>) =>
      ({ value: await script(tools), wasSprung: true, drawDiagram: () => secret }) as Attempt<Value>,
  };
  const findings = new Findings();
  for (const action of actions) {
    await findings.tryCase(references, "1.1", {
      step,
      when: `a copy with ${secret.replace("2", "3")} runs`,
      isWrite: true,
      hasTrap: true,
      async script(given) {
        const alone = { ...createRun(add(), 200), calls: toCalls(rival) };
        await given.overlap(
          step,
          { target: { ...step, body: secret.replace("9", "x") }, alone },
          action && { action, call: calls[held.length - 1]! },
        );
        return async () => [
          { ...raise("race", "", changes), compared: [[], changes], states, formerKeys: [["race", "(accounts)"]] },
        ];
      },
    });
  }
  return buildReport({ findings: findings.list(), coverage: [], unknown, notes: [] }, [], []);
}

const read = `select ${"id, ".repeat(600)}cents from accounts /* shop.py:60 */`;
const write = "update accounts set cents = 2";
const noisy = [read, "select name from accounts", "select cents from cache", "update cache set cents = 1", write];
const increment = "update accounts set cents = cents + 1";
const redis = ["GET a", "GET b", "SET a 1"];

it.each([
  ["among unrelated calls and a poller's", ["select * from accounts", ...noisy], noisy, [read], write],
  ["in the rival", [increment], [read, write], [read], increment],
  ["in Redis", redis, redis, ["GET a"], "SET a 1"],
  ["nowhere, if it only follows the write", [write], [write, read], [], write],
])("finds the stale read %s", async (_name, held, rival, reads, conflicting) => {
  expect((await report(held, rival)).findings[0]!.reproduction).toMatchObject({ reads, write: conflicting });
});

it("says that a race needs a delay unless it also happened without one", async () => {
  expect(formatText(await report(noisy, noisy, ["hold"], ["budget"]), false)).toMatch(/--parallel.*may need a delay/s);
  expect(formatText(await report(noisy, noisy), false)).toMatch(/shop\.py:60.*sleep 1.*It needs a delay/s);
  expect(formatText(await report(noisy, noisy, ["hold", undefined]), false)).toMatch(/--parallel.*It also happened/s);
});

it("hides secrets everywhere, even if they're cut off or changed", async () => {
  const calls = [`select cents from accounts where token = '${secret}'`, write];
  const result = await report(calls, calls);
  expect(JSON.stringify(result)).not.toMatch(/hunter|0123/);
  expect(formatText(result, false)).toMatch(/Response: bad \{\{.*token = '\{\{\$processEnv TOKEN\}\}'/s);
});

it("hides a secret in a crash's output", async () => {
  const references = {
    context: createContext({ steps: [step] }, [], new Set()),
    close: async () => {},
    attempt: async <Value>() =>
      ({ crash: `bad ${secret}`, wasSprung: true, drawDiagram: () => secret }) as Attempt<Value>,
  };
  const findings = new Findings();
  const item = { step, when: "", isWrite: true, hasTrap: true, script: async () => async () => [] };
  await findings.tryCase(references, "1.1", item);
  expect(findings.list()).toMatchObject([
    { diagram: "{{$processEnv TOKEN}}", causes: [{ error: "bad {{$processEnv TOKEN}}" }] },
  ]);
});

it("lists each former key once", async () => {
  expect((await report(noisy, noisy)).findings[0]!.formerKeys).toEqual(["race POST /a (accounts)"]);
});
