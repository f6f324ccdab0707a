import { findVirtualTimeBlocker } from "@fieldbook/processes";
import { describeMissingTool } from "@fieldbook/test-servers";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import {
  dir,
  echoHandler,
  writeExecutable,
  writeJsNode,
  configureNodes,
  formatOutcome,
  testProgram,
} from "./programs.fixture.ts";

const unsupported = findVirtualTimeBlocker();
const noPython = describeMissingTool(["python3"]);
const virtual = { clock: "virtual" } as const;

describe.skipIf(unsupported !== undefined)(`virtual time ${unsupported ?? ""}`.trim(), () => {
  test("controls a program's clock and timers", async () => {
    const slow = writeJsNode(
      `const since = Date.now(); setTimeout(() => reply({ echo: Date.now() - since >= 1_000 ? body.echo : "too early" }), 1_000);`,
    );
    expect(formatOutcome(await testProgram("echo", slow, {}, virtual))).toBe("passed");
    // This wrapper has a helper that exits unnoticed, and it only calls exec after the first message.
    const script = writeExecutable(`#!/bin/sh
(count=0; while [ $count -lt 20000 ]; do count=$((count + 1)); done) &
read -r init
echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
exec ${writeJsNode(`self = message.dest; setTimeout(() => { ${echoHandler} }, 1_000);`)}`);
    expect(formatOutcome(await testProgram("echo", script, {}, virtual))).toBe("passed");
  });

  test("starts nodes at different times and replays them exactly", async () => {
    const setup = `let seed, next = 0; process.stdin.once("data", () => (seed = Date.now()));`;
    const bin = writeJsNode(`reply({ id: seed + "-" + next++ });`, setup);
    const first = await testProgram("unique-ids", bin, configureNodes(3), virtual);
    expect(formatOutcome(first)).toBe("passed");
    expect((await testProgram("unique-ids", bin, configureNodes(3), virtual)).run.trace).toBe(first.run.trace);
  });

  test("reads a response that's larger than a pipe", async () => {
    const bin = writeJsNode(`process.stdout.write(" ".repeat(300_000)); ${echoHandler}`);
    expect(formatOutcome(await testProgram("echo", bin, {}, virtual))).toBe("passed");
  });

  test("reports which output limit a program exceeded", async () => {
    const bin = writeJsNode(
      `process.stdout.write((JSON.stringify({ src: self, dest: src, body }) + "\\n").repeat(10_001));`,
    );
    expect(formatOutcome(await testProgram("echo", bin, {}, virtual))).toMatch(
      /^unknown: n0 printed more than 10,000 messages at once after “echo”\. Look for an infinite loop/,
    );
  });

  test("falls back to real time after the timeout", async () => {
    const report = await testProgram("echo", writeJsNode(echoHandler), {}, { timeout: 0 });
    expect(report).toMatchObject({ verdict: "passed", run: { clock: "real" } });
    expect(report.fallbackReason).toContain("would take more than 0 s");
  });

  test.each([7, 12])("shrinks a failure to the operations that show it (seed %i)", async (seed) => {
    const bin = writeJsNode(
      `if (body.type === "broadcast") messages.push(body.message); reply(body.type === "read" ? { messages } : {});`,
      "const messages = [];",
    );
    const { counterexample } = await testProgram("broadcast", bin, configureNodes(3), { ...virtual, seed });
    expect(counterexample!.recording.result.run.history.map(({ f }) => f)).toEqual(["broadcast", "read"]);
  });

  test("finds a race between handlers", async () => {
    const handler = `const id = next; await new Promise((done) => process.stderr.write("log\\n", done)); next = id + 1; reply({ id });`;
    const report = await testProgram("unique-ids", writeJsNode(handler, "let next = 0;"), { clients: 10, rate: 200 });
    expect(formatOutcome(report)).toMatch(/^failed: .*unique/);
    expect(report.warnings.join()).toContain("race between handlers");
    expect(report.counterexample!.recording).toMatchObject({ clock: "virtual", config: { batched: true } });
  });

  test("needs real time for timestamp IDs, because the clock is frozen within a batch", async () => {
    const bin = writeJsNode("reply({ id: String(process.hrtime.bigint()) });");
    const report = await testProgram("unique-ids", bin, { clients: 30, rate: 600 });
    expect(formatOutcome(report)).toMatch(/^unknown: .*failed in virtual time but not in real time.*add --clock real/s);
    expect(formatOutcome(await testProgram("unique-ids", bin, { clients: 30, rate: 600 }, { clock: "real" }))).toBe(
      "passed",
    );
  });

  test("reports the failure it saw when reruns pass, including the lines that show it", async () => {
    // Only the first process to start repeats an ID, and it does so after many similar requests.
    const setup = `const fs = require("node:fs"), isFirst = !fs.existsSync(process.argv[2]); fs.writeFileSync(process.argv[2], ""); let next = 1000;`;
    const bin = writeJsNode("next += 1; reply({ id: isFirst && next === 1060 ? 1030 : next });", setup);
    const report = await testProgram(
      "unique-ids",
      bin,
      { args: [join(dir, "started")], rate: 80 },
      { ...virtual, shrink: true },
    );
    const { message, timeline, notes } = report.counterexample!;
    expect(message).toContain("1030");
    expect(timeline.filter((line) => line.endsWith("→ 1030"))).toHaveLength(2);
    expect(timeline.length).toBeLessThan(30);
    expect(notes).toEqual(["Reproduced in 0 of 3 replays, so the failure is nondeterministic."]);
  }, 180_000);

  describe("Kafka's final polls", () => {
    const writeSerialNode = (delay: number): string =>
      writeJsNode(
        `if (body.type === "send") return reply({ offset: log.push(body.msg) - 1 });
        if (body.type !== "poll") return reply(body.keys ? { offsets: {} } : {});
        const at = body.offsets[0];
        const respond = () => reply({ msgs: at < log.length ? { 0: [[at, log[at]]] } : {} });
        if (${delay} > 0 && Date.now() - start > 10_000) setTimeout(respond, ${delay}); else respond();`,
        `const log = []; let start; process.stdin.once("data", () => (start = Date.now()));`,
      );
    const config = { rate: 200, duration: 4_000_000, keyCount: 1, maxWritesPerKey: 10_000_000 };

    test("page through a long log", async () => {
      expect(formatOutcome(await testProgram("kafka", writeSerialNode(0), config, virtual))).toBe("passed");
    });

    test("are inconclusive if time runs out while they're making progress", async () => {
      expect(formatOutcome(await testProgram("kafka", writeSerialNode(200), config, virtual))).toMatch(
        /^unknown: .*still making progress/,
      );
    });
  });

  test("detects dirty writes with txn-list-append and warns that txn-rw-register can't", async () => {
    const bin = writeJsNode(
      `const txn = [];
      for (const [f, key, value] of body.txn) {
        if (f !== "r") store[key] = f === "w" ? value : [...(store[key] ?? []), value];
        txn.push([f, key, f === "r" ? (store[key] ?? null) : value]);
        await new Promise((done) => setTimeout(done, 1));
      }
      reply({ txn });`,
      "const store = {};",
    );
    const config = {
      clients: 10,
      rate: 50,
      keyCount: 1,
      maxTxnLength: 10,
      maxWritesPerKey: 1e6,
      consistency: ["read-uncommitted"],
    };
    expect(formatOutcome(await testProgram("txn-list-append", bin, config, { shrink: false }))).toMatch(
      /^failed: .*read uncommitted/,
    );
    expect((await testProgram("txn-rw-register", bin, config)).warnings.join()).toContain("can't detect dirty writes");
  });

  describe.skipIf(noPython !== undefined)(`with Python ${noPython ?? ""}`.trim(), () => {
    const writePythonNode = (source: string): string =>
      writeExecutable(`#!/usr/bin/env python3
import asyncio, ctypes, json, os, select, signal, sys, threading, time
def reply(message, **fields):
    body = {**message["body"], "type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"], **fields}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
${source}`);

    test.each([60, 0.001])("needs real time for a program that sleeps for %d s at a time", async (seconds) => {
      const report = await testProgram("echo", writePythonNode(`while True: time.sleep(${seconds})`), {}, virtual);
      expect(formatOutcome(report)).toBe("unknown: n0 calls sleep. Test it with --clock real.");
    });

    test.each([
      [
        "timerfd",
        "timer = libc.timerfd_create(1, 0); libc.timerfd_settime(timer, 0, (ctypes.c_long * 4)(0, 0, 0, 50_000_000), None)",
      ],
      [
        "SIGALRM",
        "timer, wake = os.pipe(); signal.signal(signal.SIGALRM, lambda *_: os.write(wake, b'x')); signal.setitimer(signal.ITIMER_REAL, 0.05)",
      ],
    ])("falls back to real time for a kernel timer that's created after startup (%s)", async (kind, createTimer) => {
      const bin = writePythonNode(`libc = ctypes.CDLL(None)
for line in sys.stdin:
    message = json.loads(line)
    if message["body"]["type"] == "echo":
        ${createTimer}
        os.read(timer, 8)
    reply(message)`);
      const report = await testProgram("echo", bin, { rate: 2, duration: 2_000_000 }, { availability: 1 });
      expect([formatOutcome(report), report.fallbackReason]).toEqual(["passed", `n0 uses a kernel timer (${kind})`]);
    });

    test("never gives two deliveries the same nanosecond timestamp", async () => {
      const bin = writePythonNode(`for line in sys.stdin: reply(json.loads(line), id=time.time_ns())`);
      const config = { ...configureNodes(3), clients: 60, rate: 1_200 };
      // The ordinary run passed, or the batched one wouldn't have started. A batch freezes the clock, so IDs collide.
      expect(formatOutcome(await testProgram("unique-ids", bin, config, virtual))).toMatch(
        /^unknown: A run that delivered concurrent messages together failed in virtual time but not in real time/,
      );
    });

    test("controls asyncio's timers", async () => {
      const ticks = writePythonNode(`def on_input():
    message = json.loads(sys.stdin.readline())
    asyncio.get_running_loop().call_later(0, lambda: reply(message))
async def main():
    asyncio.get_running_loop().add_reader(sys.stdin, on_input)
    while True: await asyncio.sleep(0.5)
asyncio.run(main())`);
      expect(formatOutcome(await testProgram("echo", ticks, {}, virtual))).toBe("passed");
      // Here another thread responds, so the event loop stays asleep while time passes.
      const threads = writePythonNode(`last = 0
def serve():
    for line in sys.stdin:
        message = json.loads(line)
        if message["body"]["type"] == "echo" and time.monotonic() - last > 0.6: print("the timer is late")
        reply(message)
async def main():
    global last
    threading.Thread(target=serve, daemon=True).start()
    while True:
        last = time.monotonic()
        await asyncio.sleep(0.5)
asyncio.run(main())`);
      expect(formatOutcome(await testProgram("echo", threads, { duration: 2_000_000 }, virtual))).toBe("passed");
    });
  });
});
