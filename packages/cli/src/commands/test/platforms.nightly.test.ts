/** `fieldbook test` on machines without virtual time, simulated by `platforms.fixture.ts`. */
import { findVirtualTimeBlocker } from "@fieldbook/host";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { fieldbookScript } from "../../fieldbook.fixture.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-platforms-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

// The comment makes Fieldbook treat this as a Go program, which it stops right after spawning in virtual time.
const bin = join(dir, "echo.js");
writeFileSync(
  bin,
  Buffer.from(
    `#!${process.execPath}
// \u{FF} Go buildinf:
require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.echo && process.argv[2] === "exit") process.exit(3);
  if (body.echo && process.argv[2] === "wrong") body.echo = "";
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + "_ok", in_reply_to: body.msg_id } }));
});`,
    "latin1",
  ),
  { mode: 0o755 },
);

function runCli(machine: string | undefined, ...args: string[]): { code: number | null; out: string } {
  const preload = machine === undefined ? [] : ["--import", import.meta.resolve("./platforms.fixture.ts")];
  const options = { encoding: "utf8", env: { ...process.env, SIMULATE: machine }, timeout: 80_000 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [...preload, fieldbookScript, ...args], options);
  return { code: status, out: stdout + stderr };
}

const echo = ["test", "-w", "echo", "--bin", bin, "--node-count", "1", "--time-limit", "1"];
const containing = (text: string): string => expect.stringContaining(text) as string;

describe("on macOS", () => {
  test("falls back to real time", () => {
    expect(runCli("macos", ...echo)).toEqual({
      code: 0,
      out: containing("in real time, because virtual time needs Linux on x64, and this is macOS on arm64"),
    });
  });

  test("kills and restarts nodes", () => {
    const faults = join(dir, "faults.json");
    writeFileSync(faults, JSON.stringify([{ kind: "crash", node: "n0", at: 1_500_000, until: 2_000_000 }]));
    expect(runCli("macos", ...echo, "--time-limit", "3", "--faults", faults)).toEqual({
      code: 0,
      out: containing("Passed"),
    });
  });

  test("reports a program's exit code", () => {
    expect(runCli("macos", ...echo, "--", "exit")).toEqual({ code: 1, out: containing("n0 exited with code 3") });
  });

  test("returns unknown for --clock virtual", () => {
    expect(runCli("macos", ...echo, "--clock", "virtual")).toEqual({
      code: 2,
      out: containing("Test it with --clock real"),
    });
  });

  test("replays a run that was saved on another machine", () => {
    const saved = join(dir, "run.json");
    expect(runCli(undefined, ...echo, "--save", saved, "--", "wrong").code).toBe(1);
    expect(runCli("macos", "replay", saved)).toEqual({ code: 1, out: containing("in real time") });
  });
});

test("falls back to real time on Linux arm64", () => {
  expect(runCli("arm64", ...echo)).toEqual({ code: 0, out: containing("this is Linux on arm64") });
});

const unsupported = findVirtualTimeBlocker();

test.skipIf(unsupported !== undefined)(
  `doesn't call a failure fixed if it can't be replayed in virtual time ${unsupported ?? ""}`.trim(),
  () => {
    const saved = join(dir, "virtual.json");
    expect(runCli(undefined, ...echo, "--save", saved, "--", "wrong").code).toBe(1);
    writeFileSync(saved, readFileSync(saved, "utf8").replace('"args":["wrong"]', '"args":[]'));
    expect(runCli(undefined, "replay", saved).code).toBe(0);
    expect(runCli("macos", "replay", saved)).toEqual({ code: 2, out: containing("may still be there") });
    writeFileSync(saved, readFileSync(saved, "utf8").replace('"clock":"virtual"', '"clock":"real"'));
    expect(runCli(undefined, "replay", saved)).toEqual({ code: 2, out: containing("may still be there") });
  },
);

describe.skipIf(unsupported !== undefined)(`on restricted Linux ${unsupported ?? ""}`.trim(), () => {
  test.each([
    ["no-proc", "/proc isn't mounted"],
    ["no-children", "CONFIG_PROC_CHILDREN"],
    ["no-mem", "/proc/PID/mem"],
    ["ptrace", "ptrace is restricted"],
    ["unreadable-program", "n0 can't be inspected"],
  ])("%s: falls back to real time and gives the reason", (machine, reason) => {
    expect(runCli(machine, ...echo)).toEqual({ code: 0, out: containing(reason) });
  });
});
