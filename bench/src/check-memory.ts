import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "../../tools/shared/paths.mjs";
import type { Bench } from "./measure.ts";
import { compare } from "./measure.ts";
import { checkOutRelease, release } from "./release.ts";
import { makeTransactions } from "./transactions.ts";

/** Makes the CLI print its peak RSS in kB when it exits. */
const reportMemory = `data:text/javascript,import { isMainThread } from "node:worker_threads";
  if (isMainThread) process.on("exit", () => console.error("\\n" + process.resourceUsage().maxRSS));`;

/** Compares the peak RSS of `fieldbook check` on a large history against the previous release. */
export const checkMemory: Bench = async ({ divisor, repetitions }, listener) => {
  const releaseDir = checkOutRelease();
  const count = Math.ceil(1_000_000 / divisor);
  const description = `the CLI on ${count} list-append transactions, peak RSS`;
  listener.progress(description);
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-"));
  const file = join(dir, "history.edn");
  const measureMegabytes = (checkout: string) => (): number => {
    const command = [join(checkout, "packages/cli/src/main.ts"), "check", file, "--model", "list-append"];
    const { status, stderr } = spawnSync(process.execPath, ["--import", reportMemory, ...command], {
      encoding: "utf8",
    });
    if (status !== 0) throw new Error(`The check didn't pass: ${stderr}`);
    return Number(stderr.trim().split("\n").at(-1)) / 1_000;
  };
  try {
    writeFileSync(file, makeTransactions(count, 10, 7));
    const { ours, peer, ratio } = await compare(
      Math.min(3, repetitions),
      measureMegabytes(root),
      measureMegabytes(releaseDir),
    );
    return [{ bench: "check-memory", description, unit: "MB", ours, peer: { name: release, measured: peer }, ratio }];
  } finally {
    rmSync(dir, { recursive: true });
  }
};
