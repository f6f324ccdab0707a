// Each test has a bug that only one kind of fault exposes, so it fails if that fault stops happening.
import { once } from "node:events";
import net from "node:net";
import { describe, expect, it } from "vitest";
import { check, get, serve } from "./hosts.fixture.ts";
import type { FaultKind, Sim, SimTest, SimulationFailure } from "./index.ts";
import { faultKinds } from "./options.ts";
import { formatReplay, parseReplay } from "./search/replay-string.ts";

const startEcho = (sim: Sim): Promise<void> =>
  sim.host("echo", () => net.createServer((socket) => socket.on("error", () => {}).pipe(socket)).listen(7), {
    stable: true,
  });

/** Sends one message on a new connection, and returns whether it came back. */
const ping = (text = "ping"): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = net.connect(7, "echo").on("error", () => {});
    socket.on("data", () => resolve(true)).on("close", () => resolve(false));
    socket.write(text);
  });

/** Runs `work` in a host after startup, and fails if it reports the bug. */
const withBug =
  (work: (sim: Sim, report: () => void) => unknown): SimTest =>
  async (sim) => {
    let isBroken = false;
    await startEcho(sim);
    await sim.host("app", () => void setTimeout(() => void work(sim, () => (isBroken = true)), 10));
    await sim.settle(100_000);
    expect(isBroken, "the bug").toBe(false);
  };

const takesOver = (sim: Sim, ms: number): Promise<boolean> =>
  Promise.race([ping().then(() => false), sim.sleep(ms).then(() => true)]);

const bugs: Record<FaultKind, SimTest> = {
  reset: withBug(async (_sim, report) => (await ping()) || report()),
  // It assumes that a request can't overtake one that was sent a second earlier.
  delay: withBug(async (sim, report) => {
    let isDone = false;
    void ping().then(() => (isDone = true));
    await sim.sleep(500);
    const sentAtMs = Date.now();
    if ((await ping()) && !isDone && Date.now() - sentAtMs < 1000) report();
  }),
  // It assumes that a retry on a new connection gets through within 50 s.
  partition: withBug(
    async (sim, report) => (await takesOver(sim, 25_000)) && (await takesOver(sim, 25_000)) && report(),
  ),
  // It assumes that a timer fires on time.
  pause: withBug(async (sim, report) => {
    const startedAtMs = Date.now();
    void ping();
    await sim.sleep(500);
    if (Date.now() - startedAtMs > 30_000) report();
  }),
  // It doesn't record that its job has started, so a restart runs the job again.
  async crash(sim) {
    let jobs = 0;
    await startEcho(sim);
    await sim.host("app", () => void setTimeout(() => void ping(`job ${++jobs}`), 10));
    await sim.settle();
    expect(jobs, "the bug").toBe(1);
  },
};

describe.each(faultKinds)("a bug that needs a %s", (kind) => {
  it("is found by that fault, and replays", async () => {
    const failure = (await check(bugs[kind], { faults: [kind] }).catch((error: unknown) => error)) as SimulationFailure;
    expect(failure.message).toMatch(/^the bug/);
    expect(failure.replay).toMatch(new RegExp(`^0 ${kind},\\S+$`));
    await expect(check(bugs[kind], { replay: failure.replay })).rejects.toThrow("the bug");
  });

  it("isn't found by the others", async () => {
    const { singleFaults } = await check(bugs[kind], { faults: faultKinds.filter((other) => other !== kind) });
    expect(singleFaults.tried).toBeGreaterThan(5);
  });
});

it("needs random seeds for a bug that takes two faults", async () => {
  const test = withBug(async (_sim, report) => (await ping()) || (await ping()) || report());
  await check(test, { faults: ["reset"] });
  await expect(check(test, { faults: ["reset"], seeds: 100 })).rejects.toThrow(/the bug[^]*fails with 2 faults/);
  await check(test, { faults: ["reset"], seeds: 30, maxFaults: 1 });
});

it("doesn't count injected faults toward the time limit", async () => {
  const { singleFaults } = await check(
    withBug(() => ping()),
    { faults: ["partition"], timeLimit: 110_000 },
  );
  expect(singleFaults.tried).toBe(3);
});

it("reads and writes every form of replay string", () => {
  const text =
    "7 reset,a>b#1/response0,200,50,0,rst delay,a>b#2/request1,POST,50,3000, delay,a>db#1/request2,insert,2,10,commit " +
    "partition,a>b#3/request0,syn,0,60000, pause,a>b#4/request1,GET,0,35000,b crash,a>b#5/request1,GET,100,1000,a";
  expect(formatReplay(parseReplay(text))).toBe(text);
});

describe("the order and extent of the search", () => {
  /** Sends 20 numbered messages on one connection, and fails if the one at `fragile` gets no response. */
  const loop = (fragile: number): SimTest =>
    withBug(async (_sim, report) => {
      const socket = net.connect(7, "echo").on("error", () => {});
      const closed = new Promise((resolve) => socket.on("close", () => resolve(false)));
      for (let index = 0; index < 20; index++) {
        socket.write(`poll ${index}`);
        if (!(await Promise.race([once(socket, "data").catch(() => false), closed])))
          return index === fragile && report();
      }
      return undefined;
    });

  it("skips the middle of a loop, unless it's told not to", async () => {
    const options = { faults: ["reset"] } as const;
    expect(await check(loop(10), options)).toMatchObject({ messages: 41, repeats: 32 });
    await expect(check(loop(10), { ...options, skipRepeats: false })).rejects.toThrow("the bug");
    for (const fragile of [0, 1, 2, 19]) await expect(check(loop(fragile), options)).rejects.toThrow("the bug");
  });

  it("tries writes first", async () => {
    const test: SimTest = async (sim) => {
      await serve(sim, "store", () => "ok");
      await serve(sim, "app", () =>
        get("http://store/")
          .then(() => fetch("http://store/", { method: "POST" }))
          .then(() => "ok", String),
      );
      expect(await get("http://app/")).toBe("ok");
    };
    await expect(check(test)).rejects.toThrow(/replay: "0 reset,[^,]*,POST/);
  });

  it("injects faults into new work during settle, and counts what it shielded", async () => {
    const late = withBug((sim, report) => sim.sleep(2000).then(async () => (await ping("mail")) || report()));
    await expect(check(late)).rejects.toThrow(/the bug[^]*FAULT/);
    const polls = withBug(() => [ping(), setInterval(() => void ping(), 30_000)]);
    expect((await check(polls, { faults: ["reset"] })).text).toContain("sim.settle() shielded 9 messages");
  });
});
