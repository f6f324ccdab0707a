import { bookDir } from "@fieldbook/book/dir";
import { ContentError } from "@fieldbook/content";
import { reuse } from "@fieldbook/content/browser";
import { recheck } from "@fieldbook/databases/report";
import type { Report } from "@fieldbook/databases/report";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

/**
 * Reads the stored results of `fieldbook database` and checks their histories again.
 *
 * @throws ContentError if a file is damaged or out of date, or a history doesn't support its result.
 */
export function readDatabaseReports(directory = join(bookDir, "databases")): readonly Report[] {
  const names = readdirSync(directory).filter((name) => name.endsWith(".json"));
  return names.sort().map((name) => {
    const product = basename(name, ".json");
    let problem: string | undefined;
    try {
      const report = JSON.parse(readFileSync(join(directory, name), "utf8")) as Report;
      problem = report.product === product ? recheck(report)[0] : `it has the results for "${report.product}"`;
      if (problem === undefined) return report;
    } catch (error) {
      problem = error instanceof Error ? error.message : String(error);
    }
    const path = `book/databases/${name}`;
    throw new ContentError(
      { path, line: 1 },
      `The stored results are invalid: ${problem}.`,
      `Regenerate them: npx --no-install fieldbook database ${product} --all --runs 5 --json > ${path}`,
    );
  });
}

let reports: readonly Report[] | undefined;

export const getDatabaseReports = (): readonly Report[] =>
  (reports ??= reuse("html", ["database reports"], readDatabaseReports));
