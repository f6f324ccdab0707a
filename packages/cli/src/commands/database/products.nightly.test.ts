import { bookDir } from "@fieldbook/book/dir";
import { findInstallation, loadProducts } from "@fieldbook/databases";
import { getCellId, recheck, listSettings, countOperations } from "@fieldbook/databases/report";
import type { Report } from "@fieldbook/databases/report";
import { waitFor } from "@fieldbook/processes";
import { execFileSync, spawn } from "node:child_process";
import { chmodSync, existsSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runDatabaseCommand, hermitage, toHermitageRows } from "./database.fixture.ts";
import { fieldbookScript } from "../../fieldbook.fixture.ts";

const { PATH } = process.env;
const products = await loadProducts();

/** Explains why a product can't be tested here. Returns an empty string if it can. */
const findMissingReason = (name: string): Promise<string> =>
  findInstallation(
    products.find(({ id }) => id === name)!,
    PATH,
  ).then(
    () => "",
    (error: Error) => ` (${error.message})`,
  );

/** The random workload differs between runs. */
const listRepeatableOutcomes = ({ results }: Report): readonly string[] =>
  results.filter(({ kind }) => kind !== "random").map((result) => `${getCellId(result)}: ${result.outcome}`);

for (const { id, title } of products) {
  const missing = await findMissingReason(id);
  it.skipIf(missing !== "")(`tests ${title}${missing}`, { timeout: 600_000 }, async () => {
    const { code, out, err } = await runDatabaseCommand([id, "--all", "--json"], { PATH });
    expect(err).toBe("");
    const report = JSON.parse(out) as Report;
    expect(report.results.filter(({ outcome }) => outcome === "no verdict")).toEqual([]);
    expect([code, recheck(report)]).toEqual([0, []]);
    for (const result of report.results) {
      const { kind, isStrong, outcome, setting, history } = result;
      if (kind === "fault") expect(outcome, getCellId(result)).toBe(isStrong === true ? "not observed" : "observed");
      else if (setting === listSettings(report).at(-1)) expect(outcome, getCellId(result)).toBe("not observed");
      else if (outcome === "observed") expect(countOperations(history!), getCellId(result)).toBeLessThanOrEqual(3);
    }
    expect(toHermitageRows(report)).toEqual(hermitage[id] ?? {});
    const file = join(bookDir, "databases", `${id}.json`);
    const stored = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Report) : undefined;
    if (stored?.version === report.version)
      expect(listRepeatableOutcomes(report)).toEqual(listRepeatableOutcomes(stored));
  });
}

/** Maps each live process to its parent. */
function readParentPids(): ReadonlyMap<number, number> {
  const table = execFileSync("ps", ["-A", "-o", "pid=", "-o", "ppid=", "-o", "stat="], { encoding: "utf8" });
  return new Map([...table.matchAll(/(\d+) +(\d+) +[^Z ]/g)].map(([, pid, parent]) => [Number(pid), Number(parent)]));
}

const noPostgres = await findMissingReason("postgres");

it.skipIf(noPostgres !== "").each(["SIGINT", "SIGKILL"] as const)(
  `leaves no process or directory after %s${noPostgres}`,
  { timeout: 300_000 },
  async (signal) => {
    const directory = mkdtempSync(join(tmpdir(), "fieldbook-signal-"));
    chmodSync(directory, 0o755);
    const args = [fieldbookScript, "database", "postgres", "--runs", "100"];
    const child = spawn(process.execPath, args, { env: { PATH, TMPDIR: directory }, stdio: "ignore" });
    onTestFinished(() => {
      child.kill("SIGKILL");
      rmSync(directory, { recursive: true, force: true });
    });
    const hasStarted = () => globSync("*/work/primary/postmaster.opts", { cwd: directory }).length > 0;
    await waitFor("the server has started", hasStarted, { timeoutMs: 120_000 });
    const tree = new Set([child.pid!]);
    const table = readParentPids();
    for (const member of tree) for (const [pid, parent] of table) if (parent === member) tree.add(pid);
    expect(tree.size).toBeGreaterThan(2);
    child.kill(signal);
    const listRemainingPids = () => [...readParentPids().keys()].filter((pid) => tree.has(pid));
    await expect.poll(listRemainingPids, { timeout: 60_000, interval: 200 }).toEqual([]);
    expect(readdirSync(directory).filter((name) => name.startsWith("fieldbook"))).toEqual([]);
  },
);
