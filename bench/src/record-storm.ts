// Records retry storms on the checkout rehearsal's real servers, for the chapter "Metastable failure".
// Usage: node bench/src/record-storm.ts [SCENARIO...]
// Then redraw its figure and check its numbers: npm run test:slow -- book/tests/figures -t storm -u
import {
  normalDay,
  readClock,
  Sandbox,
  serverConfig,
  stallSeconds,
  WebStack,
  webStackLayout,
} from "@fieldbook/rehearse/testing";
import type { Attempt } from "@fieldbook/rehearse/testing";
import { writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

interface Scenario {
  readonly backoffSeconds?: number;
  readonly mitigate?: (stack: WebStack) => Promise<unknown>;
}

type Result = Omit<Attempt, "customer" | "cents">;

/** In seconds from the start of a recording. */
const schedule = { stallAt: 10, mitigateAt: 30, endAt: 75 };
const maxWaitSeconds = 180;
const runsPerScenario = 2;
/** Long enough for the last customer to give up, and for the queues to empty. */
const drainSeconds = 25;

const restart = ({ sandbox }: WebStack) =>
  sandbox.must("ssh -n web1 systemctl restart shop & ssh -n web2 systemctl restart shop && wait $!");

const limitAtProxy = ({ sandbox }: WebStack, rate: number) =>
  sandbox.must(`echo 'limit_req_zone $server_port zone=shed:1m rate=${rate}r/s; limit_req zone=shed burst=5 nodelay;' |
    ssh lb 'cat > /etc/nginx/conf.d/shed.conf && systemctl reload nginx'`);

const scenarios: Readonly<Record<string, Scenario>> = {
  untouched: {},
  restart: { mitigate: restart },
  "restart-without-backoff": { backoffSeconds: 0, mitigate: restart },
  "restart-with-long-backoff": { backoffSeconds: 4, mitigate: restart },
  "limit-attempts": { mitigate: (stack) => limitAtProxy(stack, 20) },
  "limit-customers": { mitigate: ({ world }) => world.set({ rate: 20 }) },
};

/** Counts the customers whose every attempt failed, and those of them who were charged. */
export function countFailedCustomers(attempts: readonly Result[], chargedRefs: ReadonlySet<string>) {
  const failed = attempts.filter(({ attempt, error }) => attempt === normalDay.maxAttempts && error !== undefined);
  return { gaveUp: failed.length, chargedAnyway: failed.filter(({ order }) => chargedRefs.has(`web${order}`)).length };
}

/** Whether the stack kept up before the stall, at close to its nominal speed. Otherwise, the machine is too busy. */
export function isHealthyBaseline(attempts: readonly Result[]): boolean {
  const totalSeconds = attempts.reduce((sum, { startedAt, endedAt }) => sum + endedAt - startedAt, 0);
  return (
    attempts.length >= 0.95 * normalDay.rate * schedule.stallAt &&
    attempts.every(({ error }) => error === undefined) &&
    totalSeconds / attempts.length <= 1.15 * normalDay.paymentSeconds
  );
}

/** Waits until the latest attempts make a healthy baseline, and returns the time that it began. */
async function waitForBaseline(attempts: readonly Result[]): Promise<number> {
  await sleep(1000 * schedule.stallAt);
  for (let waited = 0; waited < maxWaitSeconds; waited += 1) {
    const start = readClock() - schedule.stallAt;
    if (isHealthyBaseline(attempts.filter(({ endedAt }) => endedAt >= start))) return start;
    await sleep(1000);
  }
  throw new Error(`The stack was still slow after ${maxWaitSeconds} s without a stall. Use a quieter machine.`);
}

async function record(stack: WebStack, { backoffSeconds = normalDay.backoffSeconds, mitigate }: Scenario) {
  const { world } = stack;
  await world.set({ backoffSeconds });
  const attempts: Attempt[] = [];
  const chargedRefs = new Set<string>();
  world.on("attempt", (attempt) => attempts.push(attempt)).on("charge", ({ ref }) => chargedRefs.add(ref));
  const start = await waitForBaseline(attempts);
  const sleepUntil = (second: number) => sleep(1000 * (start + second - readClock()));

  await world.set({ stallSeconds });
  await sleepUntil(schedule.mitigateAt);
  await mitigate?.(stack);
  await sleepUntil(schedule.endAt);
  await world.set({ rate: 0 });
  await sleepUntil(schedule.endAt + drainSeconds);

  const delays = await world.listDelays(start);
  const countPerSecond = (times: readonly number[]): number[] =>
    Array.from(
      { length: schedule.endAt },
      (_, second) => times.filter((at) => Math.floor(at - start) === second).length,
    );
  return {
    on: new Date().toISOString().slice(0, 10),
    settings: { ...normalDay, backoffSeconds, servers: 2, ...serverConfig, stallSeconds, ...schedule },
    machineDelayMs: Math.round((1000 * delays.reduce((sum, { seconds }) => sum + seconds, 0)) / delays.length),
    ...countFailedCustomers(
      attempts.filter(({ endedAt }) => endedAt >= start),
      chargedRefs,
    ),
    attempts: countPerSecond(attempts.map(({ startedAt }) => startedAt)),
    goodput: countPerSecond(attempts.flatMap(({ endedAt, error }) => (error === undefined ? endedAt : []))),
  };
}

async function recordInSandbox(scenario: Scenario) {
  const sandbox = await Sandbox.start(webStackLayout);
  try {
    return await record(await WebStack.open(sandbox), scenario);
  } finally {
    await sandbox.stop();
  }
}

if (import.meta.main) {
  const known = Object.keys(scenarios);
  const names = process.argv.length > 2 ? process.argv.slice(2) : known;
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`Unknown scenario "${unknown}". Choose from: ${known.join(", ")}.`);
  for (const name of names) {
    const runs = [];
    for (let run = 0; run < runsPerScenario; run += 1) runs.push(await recordInSandbox(scenarios[name]!));
    const file = `book/robust/recordings/storm-${name}.json`;
    writeFileSync(new URL(`../../${file}`, import.meta.url), `${JSON.stringify(runs)}\n`);
    process.stdout.write(`Wrote ${file}. Format it with npm run format.\n`);
  }
}
