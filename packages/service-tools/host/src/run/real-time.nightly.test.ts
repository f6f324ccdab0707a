import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findVirtualTimeBlocker, pause } from "@fieldbook/processes";
import { expect, test } from "vitest";
import { echo } from "../workloads/echo.ts";
import type { Workload } from "../workload.ts";
import { dir, echoHandler, writeJsNode, configureNodes, formatOutcome, testProgram } from "./programs.fixture.ts";

const real = { clock: "real" } as const;

test("keeps time moving while nodes reply to each other without a pause", async () => {
  const bin = writeJsNode(
    `if (body.type === "ball") return body.left > 0 && send(src, { type: "ball", left: body.left - 1 });
    if (self === "n0" && !hasThrown) for (let ball = 0; ball < 3_000; ball += 1) send("n1", { type: "ball", left: 8 });
    hasThrown = true;
    ${echoHandler}`,
    "let hasThrown = false;",
  );
  const report = await testProgram(
    "echo",
    bin,
    { ...configureNodes(2), clients: 1, rate: 1_000, duration: 500_000 },
    real,
  );
  expect(formatOutcome(report)).toBe("passed");
});

test("reports a message storm when the test fails", async () => {
  const bin = writeJsNode(
    `if (body.type === "ball") return send(src, body);
    if (self === "n0") for (let ball = 0; ball < 500; ball += 1) send("n1", { type: "ball" });`,
  );
  const report = await testProgram("echo", bin, { ...configureNodes(2), rate: 2 }, real);
  expect(report.verdict).toBe("failed");
  expect(report.warnings.join()).toMatch(/message storm: .* were “ball”/);
});

test("waits for a program that starts slowly while another one talks to it", async () => {
  const bin = writeJsNode(
    `if (body.type === "hello") return;
    // Once both have started, this much traffic would only delay responses on a busy machine.
    clearInterval(talking);
    if (body.type === "echo") return ${echoHandler}
    if (self === "n0") talking = setInterval(() => { for (let i = 0; i < 12; i += 1) send("n1", { type: "hello" }); }, 1);
    setTimeout(reply, self === "n1" ? 3_000 : 0);`,
    "let talking;",
  );
  const workload = { ...echo, setup: () => ({ type: "topology" }) };
  const report = await testProgram(
    "echo",
    bin,
    { ...configureNodes(2), clients: 1, duration: 300_000 },
    { ...real, workload },
  );
  expect(formatOutcome(report)).toBe("passed");
});

test("reads from a restarted program whose predecessor was still printing", async () => {
  const bin = writeJsNode(
    `if (body.type === "echo") ${echoHandler}`,
    `setInterval(() => self && send(self, { type: "noise" }), 10);`,
  );
  const crash = { kind: "crash", node: "n1", at: 1_200_000, until: 1_210_000 } as const;
  const { run } = await testProgram("echo", bin, { faults: { given: [crash] }, clients: 6, rate: 30 }, real);
  const later = run.result!.run.history.filter(({ calledAt }) => calledAt > crash.until);
  expect(later.map((operation) => operation.outcome)).toContain("ok");
});

test("doesn't count its own stall against a client's timeout", async () => {
  // Blocking in the workload stalls the whole harness for longer than the timeout.
  const workload: Workload = {
    ...echo,
    call(settings, turn, draws) {
      if (turn.k === 3) pause(7_000);
      return echo.call(settings, turn, draws);
    },
  };
  const report = await testProgram(
    "echo",
    writeJsNode(echoHandler),
    { duration: 8_000_000 },
    { ...real, workload, availability: 1 },
  );
  expect(formatOutcome(report)).toBe("passed");
  expect(report.warnings.join()).toContain("Fieldbook itself stalled");
});

test("doesn't blame a fault for a race that happens not to recur", async () => {
  // The first two runs fail and later ones pass, with or without the partition.
  const setup = `const fs = require("node:fs"); fs.appendFileSync(process.argv[2], "x"); const isBroken = fs.statSync(process.argv[2]).size <= 4;`;
  const bin = writeJsNode("reply({ id: isBroken ? 1 : crypto.randomUUID() });", setup);
  const partition = { kind: "partition", at: 1_000_000, until: 2_000_000, sides: [["n1"], ["n2"]] } as const;
  const config = { ...configureNodes(2), args: [join(dir, "starts")], faults: { given: [partition] } };
  const { counterexample } = await testProgram("unique-ids", bin, config, real);
  expect(counterexample!.notes).toEqual([
    "It failed both in the full test and with only these requests.",
    "Reproduced in 0 of 1 replay, so the failure is nondeterministic.",
  ]);
});

test("blames a fault that appears in every failing run and no passing run", async () => {
  const bin = writeJsNode(
    `if (body.type === "ping") return send(src, { type: "pong" });
    if (body.type === "pong") return clearTimeout(timer), respond();
    respond = () => { ${echoHandler} };
    timer = setTimeout(() => reply({ echo: "partitioned" }), 2_000);
    send("n1", { type: "ping" });`,
    "let timer, respond;",
  );
  const partition = { kind: "partition", at: 900_000, until: 3_000_000, sides: [["n1"], ["n2"]] } as const;
  const config = { ...configureNodes(2), clients: 1, rate: 1, faults: { given: [partition] } };
  const { counterexample } = await testProgram("echo", bin, config, real);
  expect(counterexample!.notes.join(" ")).toMatch(
    /goes away without the partition.*n0 \| n1.*0 of 3 runs failed.*3 of 3 replays/,
  );
});

test("shows the concurrent adds behind a counter's lost update", async () => {
  const bin = writeJsNode(
    `if (body.type === "read") return reply({ value: total });
    const before = total;
    setTimeout(() => { total = before + body.delta; reply(); }, 200);`,
    "let total = 0;",
  );
  const { counterexample } = await testProgram("g-counter", bin, { clients: 4, rate: 40 }, real);
  expect(counterexample!.recording.result.run.history.map(({ f }) => f)).toEqual(["add", "add", "read"]);
});

const noProc = findVirtualTimeBlocker();

test.skipIf(noProc !== undefined)(`kills descendants that left the process group ${noProc ?? ""}`.trim(), async () => {
  const pidFile = join(dir, "pid");
  const setup = `const { pid } = require("node:child_process").spawn("sleep", ["60"], { detached: true, stdio: "ignore" });
    require("node:fs").writeFileSync(process.argv[2], String(pid));`;
  expect(formatOutcome(await testProgram("echo", writeJsNode(echoHandler, setup), { args: [pidFile] }, real))).toBe(
    "passed",
  );
  const stat = `/proc/${readFileSync(pidFile, "utf8")}/stat`;
  // Some containers never reap zombies.
  const isRunning = (): boolean => existsSync(stat) && !readFileSync(stat, "utf8").includes(") Z");
  await expect.poll(isRunning, { timeout: 10_000 }).toBe(false);
});

test.each([
  ["unknown", 1],
  ["failed", 2],
])("a crash after our own stall is %s if it happens in %i of two runs", async (verdict, crashes) => {
  let runs = 0;
  const workload: Workload = {
    ...echo,
    call(settings, turn, draws) {
      if (turn.k === 1 && runs++ === 0) pause(500);
      return echo.call(settings, turn, draws);
    },
  };
  const starts = JSON.stringify(join(dir, `starts-${crashes}`));
  const bin = writeJsNode(
    `if (++requests === 5 && files.statSync(${starts}).size <= ${crashes}) process.exit(1);\n${echoHandler}`,
    `const files = process.getBuiltinModule("node:fs"); files.appendFileSync(${starts}, "x"); let requests = 0;`,
  );
  const config = { ...configureNodes(1), clients: 1, rate: 20, duration: 2_000_000 };
  const report = await testProgram("echo", bin, config, { ...real, workload });
  expect(report.verdict).toBe(verdict);
  expect(report.message.includes("a rerun didn't fail")).toBe(verdict === "unknown");
});
