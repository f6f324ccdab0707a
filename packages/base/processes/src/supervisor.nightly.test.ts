import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { freePort, isLoopback, listSockets, Supervisor, waitFor } from "./index.ts";
import { parseSocketTable } from "./sockets.ts";

let supervisor: Supervisor;
beforeEach(() => void (supervisor = new Supervisor("harness")));
afterEach(() => supervisor.close());

const startNode = (code: string) => supervisor.start(process.execPath, ["--input-type=module", "-e", code]);
const isAlive = (pid: number): boolean =>
  /^[^Z]/.test(spawnSync("ps", ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" }).stdout.trim());

/** Starts a child in a new process group, as PostgreSQL does. */
const parentOfDetachedChild = `
  const { spawn } = await import("node:child_process");
  spawn("sleep", ["600"], { detached: true, stdio: "ignore" }).on("spawn", () => console.log("ready"));`;

describe("Supervisor", () => {
  it("kills descendants in other groups and removes its directory", async () => {
    const parent = startNode(parentOfDetachedChild);
    await parent.waitUntil("it's ready", () => parent.log().includes("ready"));
    const pids = parent.pids();
    expect(pids).toHaveLength(2);
    await supervisor.close();
    await waitFor("they've exited", () => !pids.some(isAlive));
    expect(existsSync(supervisor.dir)).toBe(false);
  });

  it("leaves another supervisor's process and files alone, even if it links to them or runs there", async () => {
    const bystander = supervisor.start("sleep", ["600"]);
    const file = join(supervisor.dir, "data");
    writeFileSync(file, "mine");
    const other = new Supervisor("harness");
    symlinkSync(supervisor.dir, join(other.dir, "link"));
    other.start("sleep", ["600"], { cwd: supervisor.dir });
    await other.close();
    expect([bystander.pids().map(isAlive), readFileSync(file, "utf8")]).toEqual([[true], "mine"]);
  });

  it.each(["SIGKILL", "SIGQUIT"])("cleans up paused processes after SIGKILL, using %s", async (killSignal) => {
    const owner = startNode(`
      const { Supervisor } = await import(${JSON.stringify(import.meta.resolve("./index.ts"))});
      const supervisor = new Supervisor("harness");
      const args = ["--input-type=module", "-e", ${JSON.stringify(parentOfDetachedChild)}];
      const child = supervisor.start(process.execPath, args, { killSignal: "${killSignal}" });
      await child.waitUntil("it's ready", () => child.log().includes("ready"));
      child.signalAll("SIGSTOP");
      console.log(JSON.stringify({ dir: supervisor.dir, pids: child.pids() }));`);
    await owner.waitUntil("it's ready", () => owner.log().endsWith("}\n"));
    const { dir, pids } = JSON.parse(owner.log()) as { dir: string; pids: number[] };
    expect(pids.filter(isAlive)).toHaveLength(2);
    const bystander = supervisor.start("sleep", ["600"]);
    const data = supervisor.makeDir("data");
    symlinkSync(supervisor.dir, join(dir, "link"));
    owner.signal("SIGKILL");
    await waitFor("nothing is left", () => !pids.some(isAlive) && !existsSync(dir));
    expect([bystander.pids().map(isAlive), existsSync(data)]).toEqual([[true], true]);
  });

  it("reports an early exit with the end of the log", async () => {
    const broken = startNode(`console.error("no config"); process.exitCode = 3;`);
    await expect(broken.waitUntil("it listens", () => false)).rejects.toThrow(/exited with code 3.*\nno config$/);
    await expect(supervisor.start("no-such-program", []).waitForSuccess()).rejects.toThrow("couldn't be started");
  });

  it("escalates to SIGKILL", async () => {
    const stubborn = startNode(`process.on("SIGTERM", () => {}); setInterval(() => {}, 1000); console.log("ready");`);
    await stubborn.waitUntil("it's ready", () => stubborn.log().includes("ready"));
    expect(await stubborn.stop("SIGTERM", 50)).toMatchObject({ signal: "SIGKILL" });
  });

  it("inherits only PATH, and never runs an unprivileged program as root", async () => {
    expect(await supervisor.start("env", [], { env: { A: "b" } }).waitForSuccess()).toMatch(/^PATH=.*\nA=b\n$/);
    const cwd = supervisor.makeDir("data", { unprivileged: true });
    const user = await supervisor.start("sh", ["-c", "touch f && id -u"], { cwd, unprivileged: true }).waitForSuccess();
    expect(Number(user)).toBeGreaterThan(0);
  });
});

describe("waitFor", () => {
  it("times out on a check that hangs, and reports the last error", async () => {
    let calls = 0;
    const check = () => ((calls += 1) === 1 ? Promise.reject(new Error("refused")) : new Promise(() => {}));
    await expect(waitFor("it's up", check, { timeoutMs: 100 })).rejects.toThrow("until it's up. Last error: refused");
  });
});

describe("sockets", () => {
  it("lists a process's listener where the platform exposes it", async () => {
    const port = await freePort();
    const server = startNode(
      `(await import("node:net")).createServer().listen(${port}, "127.0.0.1", () => console.log("up"))`,
    );
    await server.waitUntil("it listens", () => server.log().includes("up"));
    const listener = { pid: server.pid, state: "listening", local: { host: "127.0.0.1", port } };
    const expected = process.platform === "linux" ? [expect.objectContaining(listener)] : undefined;
    expect(listSockets(server.pids())).toEqual(expected);
  });

  it.each([
    ["070200C0", "192.0.2.7", false],
    ["00000000000000000000000001000000", "::1", true],
    ["00000000000000000000000000000000", "::", false],
    ["0000000000000000FFFF00000100007F", "127.0.0.1", true],
  ])("parses the address %s", (hex, host, isLocal) => {
    const row = `0: 0100007F:1F90 ${hex}:01BB 01 0:0 00:0 0 0 0 77 1`;
    expect(parseSocketTable(row, new Map([["77", 5]]))[0]?.remote).toEqual({ host, port: 443 });
    expect(isLoopback(host)).toBe(isLocal);
  });

  it("doesn't treat a hostname that starts with 127 as loopback", () => {
    expect(["127.0.0.1.example.com", "LOCALHOST", "[::1]"].map(isLoopback)).toEqual([false, true, true]);
  });
});
