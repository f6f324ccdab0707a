import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { freePort, runProgram, waitFor } from "@fieldbook/processes";
import { describe, expect, it, onTestFinished } from "vitest";
import { fieldbookScript, useTempDir } from "../../fieldbook.fixture.ts";
import { post } from "./probe.fixture.ts";

const lab = join(import.meta.dirname, "../../../../../docs/examples/probe/lab");
const stray = `"${process.execPath}" "${join(import.meta.dirname, "testdata/stray.mjs")}"`;
const command = [process.execPath, fieldbookScript, "probe", "requests.http"];
const noDatabase = ["--database", "none", "--instances", "1"];
const { dir, writeTempFile } = useTempDir();
writeTempFile("requests.http", post("pay"));

const works = (program: string, ...args: string[]): boolean => spawnSync(program, args).status === 0;
const canIsolate = works("unshare", "--map-root-user", "--net", "ip", "link", "set", "lo", "up");

async function probe(args: readonly string[], { cwd = dir, prefix = [] as string[] } = {}) {
  const { exitCode, stdout, stderr } = await runProgram("env", [...prefix, ...command, ...args], { cwd, timeout: 280 });
  return { exitCode, output: stdout + stderr };
}

/** Sets up ports, sockets, and a SQLite file that stand for a developer's own databases. */
async function createRealData() {
  // The tests' usual directory is in /dev/shm, which the service doesn't see at all.
  const realDir = mkdtempSync("/var/tmp/fieldbook, real:");
  let connections = 0;
  const addresses = [
    { host: "127.0.0.1", port: await freePort() },
    { host: "127.0.0.77", port: 6380 },
    { path: join(realDir, "socket") },
    { path: `/tmp/.s.PGSQL.test.${process.pid}` },
  ];
  const servers = addresses.map((address) => createServer(() => connections++).listen(address));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const database = new DatabaseSync(join(realDir, "real.db"));
  database.exec("create table orders (id); insert into orders values (1)");
  onTestFinished(() => {
    for (const resource of [...servers, database]) resource.close();
    rmSync(realDir, { recursive: true });
  });
  const upload = writeTempFile("upload.txt", "original");
  const env = writeTempFile("real.env", `REAL_DIR=${realDir}\nREAL_SERVERS=${JSON.stringify(addresses)}`);
  return {
    args: [
      ...noDatabase,
      "--env",
      env,
      "--migrate",
      stray,
      "--run",
      `${stray} listen`,
      "--settle",
      "1",
      "--case",
      "1.1",
    ],
    inspect: () => ({
      connections,
      orders: database.prepare("select * from orders").all().length,
      upload: readFileSync(upload, "utf8"),
    }),
  };
}

describe.skipIf(!canIsolate)("probe --run (needs Linux namespaces)", { timeout: 290_000 }, () => {
  const untouched = { connections: 0, orders: 1, upload: "original" };

  it("keeps a service away from real data, and doesn't pass it", async () => {
    const real = await createRealData();
    const { exitCode, output } = await probe(real.args);
    expect(output).toMatch(/was refused.*--ignore other-ports/);
    expect(output).toContain("127.0.0.77:6380 was refused. Add --redis");
    expect(output).toContain(`/tmp/.s.PGSQL.test.${process.pid} was refused`);
    expect(output).toMatch(/used the SQLite file .*--ignore real\.db/);
    expect(output).toContain("Refused during --migrate");
    expect([exitCode, real.inspect()]).toEqual([2, untouched]);
  });

  it("isolates an ordinary user's service too, and passes once its strays are ignored", async () => {
    const real = await createRealData();
    const prefix = process.getuid!() === 0 ? ["unshare", "--map-user=1000", "--map-group=1000"] : [];
    const ignored = ["other-ports", "127.0.0.77:6380", `/tmp/.s.PGSQL.test.${process.pid}`, "real.db"];
    const { exitCode, output } = await probe([...real.args, ...ignored.map((name) => `--ignore=${name}`)], { prefix });
    expect([exitCode, real.inspect()], output).toEqual([0, untouched]);
  });

  it("only runs without namespaces if the user opts out", async () => {
    const real = await createRealData();
    const unshare = writeTempFile("bin/unshare", "#!/bin/sh\necho 'Operation not permitted' >&2; exit 1");
    chmodSync(unshare, 0o755);
    const prefix = [`PATH=${dirname(unshare)}:${process.env["PATH"]}`];
    const refused = await probe(real.args, { prefix });
    expect(refused.output).toMatch(/Operation not permitted.*apparmor_restrict_unprivileged_userns=0.*--no-isolation/s);
    expect([refused.exitCode, real.inspect()]).toEqual([2, untouched]);

    const { output } = await probe([...real.args, "--no-isolation"], { prefix });
    expect(output).toContain("Not isolated");
    expect(real.inspect()).toMatchObject({ orders: 0, upload: "changed" });
    expect(real.inspect().connections).toBeGreaterThanOrEqual(8);
  });

  it.each(["SIGKILL", "SIGINT"] as const)(
    "isolates each job, and leaves not even a daemon after %s",
    async (signal) => {
      const count = () => Number(spawnSync("pgrep", ["-cfx", `sleep 200.${process.pid}`]).stdout);
      // The second job couldn't create this directory if they shared their files.
      const run = `mkdir taken || exit; setsid --fork sleep 200.${process.pid}; sleep 200.${process.pid}`;
      const child = spawn("env", [...command, ...noDatabase, "--jobs", "2", "--run", run], {
        cwd: dir,
        stdio: "ignore",
      });
      const expected = 2 * Math.min(2, availableParallelism());
      await waitFor("all are running", () => count() === expected).finally(() => child.kill(signal));
      await expect.poll(count, { timeout: 60_000 }).toBe(0);
      expect(existsSync(join(dir, "taken"))).toBe(false);
    },
  );

  const crashing = [
    ...noDatabase,
    "--jobs",
    "2",
    "--settle",
    "1",
    "--run",
    `"${process.execPath}" "${join(import.meta.dirname, "testdata/crashing.mjs")}"`,
  ];

  it("leaves startup out of the budget", async () => {
    const { exitCode, output } = await probe([...crashing, "--migrate", "sleep 2", "--budget", "1"]);
    expect(output).toMatch(/the budget ran out (with|before)/);
    expect(output).not.toContain("startup");
    expect(exitCode).not.toBe(0);
  });

  it("reports the findings so far when it's interrupted", async () => {
    const script = join(import.meta.dirname, "testdata/interrupt.mjs");
    const { exitCode, output } = await probe(crashing, { prefix: [`NODE_OPTIONS=--import="${script}"`] });
    expect(output).toMatch(/Key: crash POST \/pay.*the run was interrupted/s);
    expect(exitCode).toBe(1);
  });

  it.each([
    ["no-such-server", /exited with code 127 before it listened.*command not found.*Install its dependencies/s],
    ["echo No key > app.log; false", /app\.log ends with:\s+No key/],
    ["sleep 9 &", /Run the server in the foreground/],
  ])("explains why %s didn't start", async (run, message) => {
    expect(await probe([...noDatabase, "--run", run])).toEqual({
      exitCode: 2,
      output: expect.stringMatching(message) as string,
    });
  });

  const hasLabPrograms =
    works("postgres", "--version") && works("/usr/bin/python3", "-c", "import flask, gunicorn, psycopg");

  it.skipIf(!hasLabPrograms)("finds the Python lab's bugs, and passes its solution (needs Flask)", async () => {
    const run = (name: string) =>
      probe(["--jobs", "2", "--schema", "schema.sql", "--run", `/usr/bin/gunicorn -b 127.0.0.1:$PORT ${name}:app`], {
        cwd: lab,
      });
    const [buggy, solved] = await Promise.all([run("server"), run("solution")]);
    // The simulator reports these keys for the Node.js version.
    expect(buggy.output.match(/(?<=Key: ).*/g)?.toSorted()).toEqual([
      "duplicate POST /payments @98bb7e (payments.example)",
      "partial POST /users @80d050 (wallets)",
      "race POST /shows/:id/reservations @5601f4 with itself (shows.seats)",
    ]);
    expect(solved.output).not.toContain("Key: ");
    expect([buggy.exitCode, solved.exitCode], solved.output).toEqual([1, 0]);
  });
});
