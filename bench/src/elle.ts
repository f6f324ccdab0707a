import { spawnSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { repoPath } from "../../tools/shared/paths.mjs";

/**
 * Returns Elle's time in seconds for each check of a strict serializable history, or the reason it wasn't measured.
 * Parsing isn't timed. The first runs warm up the JVM.
 */
export function measureElle(text: string, repetitions: number, warmUp: number): readonly number[] | string {
  const { FIELDBOOK_ELLE: classPath } = process.env;
  if (classPath === undefined)
    return "FIELDBOOK_ELLE isn't set to a class path with Elle, such as elle-cli's standalone jar";
  const dir = repoPath(".cache/bench");
  mkdirSync(dir, { recursive: true });
  const file = `${dir}/transactions.edn`;
  writeFileSync(file, text);
  const script = repoPath("bench/peers/elle/check.clj");
  const args = ["-Xmx8g", "-Djava.awt.headless=true", "-cp", classPath, "clojure.main", script, file];
  const { stdout, stderr, status, error } = spawnSync("java", [...args, String(warmUp + repetitions)], {
    encoding: "utf8",
  });
  rmSync(file);
  if (error !== undefined) return `Java didn't start (${error.message})`;
  if (status !== 0) return `Java exited with code ${status}: ${stderr.trim().split("\n")[0]}`;
  const runs = stdout
    .trim()
    .split("\n")
    .map((line) => line.split(" "));
  if (runs.some(([, valid]) => valid !== "true")) throw new Error("Elle rejected a serializable history.");
  return runs.slice(warmUp).map(([seconds]) => Number(seconds));
}
