import { Supervisor } from "@fieldbook/processes";
import { keyedRandom } from "@fieldbook/kernel";
import { freePort, runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

type Redis = (...args: readonly (string | number)[]) => Promise<string>;
type Limiter = (key: string) => number | Promise<number>;
type Send = () => Promise<{ status: number }>;

interface Snippets {
  withFallback(this: void, shared: Limiter, local: Limiter, options: object): Limiter;
  createThrottle(this: void, options: object): (send: Send) => ReturnType<Send>;
}

const load = async (source: string): Promise<Snippets> =>
  (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as Snippets;

/** A rate so low that no token is added during a test. */
const negligibleRate = 0.0001;

async function testBucket(context: TrialContext, redis: Redis): Promise<void> {
  const script = context.blocks["bucket.lua"]!;
  const take = async (key: string, rate = negligibleRate, burst = 5): Promise<number> =>
    Number(await redis("--eval", "bucket.lua", key, ",", rate, burst));
  const countAdmitted = async (key: string, burst = 5): Promise<number> =>
    (await Promise.all(Array.from({ length: 20 }, async () => take(key, negligibleRate, burst)))).filter(
      (wait) => wait === 0,
    ).length;
  await context.testCase("Twenty clients race for a bucket of five tokens", async () => {
    assert.equal(await countAdmitted("race"), 5);
    assert.equal(await take("second"), 0);
    return "five are admitted, and another customer is unaffected";
  });
  await context.testCase("A rejected client waits for the returned time", async () => {
    await redis("HSET", "wait", "tokens", 0.5);
    const wait = await take("wait", 1, 100);
    assert.equal(wait, 500);
    await sleep(wait + 10);
    assert.equal(await take("wait", 1, 100), 0);
    assert.ok(Number(await redis("TTL", "wait")) > 0);
    return "its next request is admitted, and the bucket is set to expire";
  });
  await context.testCase("The burst is lowered from 100 to 3 while a bucket is full", async () => {
    await take("lowered", negligibleRate, 100);
    assert.equal(await countAdmitted("lowered", 3), 3);
    return "three requests are admitted";
  });
  const clockJump = (source: string) => async () => {
    await redis("HSET", "clock", "tokens", 5, "at", Date.now() / 1_000 + 3_600);
    assert.equal(await redis("EVAL", source, 1, "clock", 10, 5), "0", "a client with tokens is rejected");
    return "the client keeps its tokens";
  };
  await context.testCase("Redis’s clock is an hour behind the bucket’s timestamp", clockJump(script));
  await context.control("The same clock skew, without math.max", clockJump(script.replace("math.max(0, ", "(")));
  await context.testCase("The rate is 0 or missing", async () => {
    assert.match(await redis("EVAL", script, 1, "bad", 0, 5), /rate must be positive/u);
    assert.match(await redis("EVAL", script, 1, "bad"), /rate must be positive/u);
    return "the script returns an error that explains the valid values";
  });
}

async function testFallback(
  context: TrialContext,
  redis: Redis,
  signal: (name: NodeJS.Signals) => void,
): Promise<void> {
  const { withFallback } = await load(context.blocks["fallback.mjs"]!);
  const calls: Promise<string>[] = [];
  const shared = async (key: string): Promise<number> => {
    calls.push(redis("--eval", "bucket.lua", key, ",", negligibleRate, 1));
    return Number(await calls.at(-1));
  };
  const errors: Error[] = [];
  const onError = (error: Error): number => errors.push(error);
  const localResult = 7;
  await context.testCase("Redis hangs", async () => {
    const limit = withFallback(shared, () => localResult, { pauseMs: 600_000, onError });
    signal("SIGSTOP");
    try {
      for (let request = 0; request < 100; request += 1) assert.equal(await limit("hung"), localResult);
    } finally {
      signal("SIGCONT");
      await Promise.all(calls);
    }
    assert.deepEqual([calls.length, errors.length], [1, 1]);
    return "one of 100 requests waits for it, all use the local limit, and the error is reported";
  });
  await context.testCase("A call to Redis fails, and then Redis recovers", async () => {
    let isDown = true;
    const flaky: Limiter = async (key) =>
      isDown ? Promise.reject(Object.assign(new Error("No route"), { code: "ETIMEDOUT" })) : shared(key);
    const limit = withFallback(flaky, () => localResult, { timeoutMs: 60_000, pauseMs: 10, onError });
    assert.equal(await limit("back"), localResult);
    isDown = false;
    await sleep(20);
    assert.equal(await limit("back"), 0);
    assert.ok((await limit("back")) > localResult);
    return "the shared limit applies again after the pause";
  });
}

async function testHealthyStore(context: TrialContext): Promise<void> {
  const { withFallback } = await load(context.blocks["fallback.mjs"]!);
  const options = { pauseMs: 600_000, onError: () => {} };
  await context.testCase("The timeout or the pause is NaN, a string, or 0", () => {
    const admit: Limiter = () => 0;
    for (const value of [Number.NaN, "1000", 0])
      for (const setting of ["timeoutMs", "pauseMs"])
        assert.throws(() => withFallback(admit, admit, { [setting]: value }), /Times must be positive/u);
    return "the service fails at startup instead of skipping a healthy store or waiting for a hung one";
  });
  await context.testCase("The caller forgets the local limiter", () => {
    assert.throws(() => withFallback(() => 0, options as unknown as Limiter, {}), /as functions/u);
    return "the service fails at startup instead of during the store’s first outage";
  });
  await context.testCase("The script returns an error for one customer", async () => {
    const shared: Limiter = async (key) => (key === "bad" ? Promise.reject(new Error("ERR pass a rate")) : 500);
    const limit = withFallback(shared, () => 0, options);
    assert.deepEqual([await limit("bad"), await limit("other")], [0, 500]);
    return "other customers are still limited";
  });
  await context.testCase("One call times out, but its response arrives late", async () => {
    const slow = Promise.withResolvers<number>();
    const limit = withFallback(
      async (key) => (key === "slow" ? slow.promise : 500),
      () => 0,
      options,
    );
    assert.deepEqual([await limit("slow"), await limit("next")], [0, 0]);
    slow.resolve(500);
    await new Promise(setImmediate);
    assert.equal(await limit("next"), 500, "the shared limit stays off for the whole pause");
    return "the shared limit applies again as soon as the response arrives";
  });
  await context.testCase(
    "The store responds immediately, but this process is busy for longer than the timeout",
    async () => {
      const server = createServer().listen(0, "127.0.0.1");
      await once(server, "listening");
      const client = connect((server.address() as AddressInfo).port, "127.0.0.1");
      const [[store]] = (await Promise.all([once(server, "connection"), once(client, "connect")])) as [
        [Socket],
        unknown,
      ];
      try {
        await new Promise(setImmediate); // Timers run next, before any I/O.
        const shared: Limiter = async () => Number(String((await once(client, "data"))[0]));
        const result = withFallback(shared, () => 0, options)("busy");
        store.write("500");
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
        assert.equal(await result, 500, "the shared limit is ignored");
        return "the shared limit still applies";
      } finally {
        store.destroy();
        client.destroy();
        server.close();
      }
    },
  );
}

/** Returns a function that makes 100 calls in each simulated second, and counts the last second's requests. */
async function createThrottledClient(source: string): Promise<(seconds: number, send: Send) => Promise<number>> {
  const random = keyedRandom(1);
  let now = 0;
  const throttle = (await load(source)).createThrottle({ now: () => now, random: () => random.unit(1, now) });
  return async (seconds, send) => {
    let sent = 0;
    for (let call = 0; call < seconds * 100; call += 1) {
      if (call % 100 === 0) sent = 0;
      now += 10;
      const [result] = await Promise.allSettled([throttle(send)]);
      if (result.status === "fulfilled" || (result.reason as { code?: string }).code !== "THROTTLED") sent += 1;
    }
    return sent;
  };
}

const respondWith =
  (status: number): Send =>
  async () =>
    Promise.resolve({ status });

async function testThrottle(context: TrialContext): Promise<void> {
  const source = context.blocks["throttle.mjs"]!;
  await context.testCase("A new client sends 1,000 requests at once to a healthy server", async () => {
    const throttle = (await load(source)).createThrottle({});
    assert.equal(
      (await Promise.all(Array.from({ length: 1_000 }, async () => throttle(respondWith(200))))).length,
      1_000,
    );
    return "none are throttled";
  });
  await context.testCase("Every response is a 404", async () => {
    assert.equal(await (await createThrottledClient(source))(60, respondWith(404)), 100);
    return "nothing is throttled";
  });
  await context.testCase("A new client’s first five requests fail", async () => {
    const run = await createThrottledClient(source);
    await run(0.05, respondWith(503));
    const sent = await run(1, respondWith(200));
    assert.equal(sent, 100, `it only sends ${sent} of the next 100 requests`);
    return "nothing is throttled";
  });
  const failures: Readonly<Record<string, Send>> = {
    "gets a 429": respondWith(429),
    "gets a 504 from a proxy": respondWith(504),
    "times out": async () => Promise.reject(new Error("Timed out")),
  };
  const expectRecovery = (code: string, failure: Send) => async () => {
    const run = await createThrottledClient(code);
    const sentDuring = await run(180, failure);
    assert.ok(sentDuring < 25, `it still sends ${sentDuring} of 100 requests`);
    const sentAfter = await run(100, respondWith(200));
    assert.equal(sentAfter, 100, `100 s after the outage, it only sends ${sentAfter} of 100 requests`);
    return `the client sends ${sentDuring} of 100 requests, and all of them again 100 s after the outage`;
  };
  for (const [title, failure] of Object.entries(failures)) {
    await context.testCase(`Every request ${title} for three minutes`, expectRecovery(source, failure));
  }
  await context.control(
    "Three minutes of 429s, without the 0.9 cap",
    expectRecovery(source.replace("0.9", "1"), respondWith(429)),
  );
}

export default trial({
  tools: ["node", "redis"],
  async run(context) {
    const port = String(await freePort());
    const supervisor = new Supervisor("redis");
    const server = supervisor.start("redis-server", ["--bind", "127.0.0.1", "--port", port, "--save", ""]);
    const redis: Redis = async (...args) => {
      const cliArgs = ["-h", "127.0.0.1", "-p", port, ...args.map(String)];
      return (await runProgram("redis-cli", cliArgs, { cwd: context.dir })).stdout.trim();
    };
    try {
      await server.waitUntil("Redis responds", async () => (await redis("PING")) === "PONG");
      await testBucket(context, redis);
      await testFallback(context, redis, (name) => server.signal(name));
    } finally {
      await supervisor.close();
    }
    await testHealthyStore(context);
    await testThrottle(context);
  },
});
