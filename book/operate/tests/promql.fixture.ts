import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "@fieldbook/test-servers";

interface Samples {
  readonly interval: string;
  /** The time at which to evaluate the query. */
  readonly at: string;
  /** Each series' values, in promtool's notation. */
  readonly series: Readonly<Record<string, string>>;
}

/** Evaluates a query that has one result, by expecting none and parsing promtool's failure message. */
export async function evaluateQuery(dir: string, expr: string, { interval, at, series }: Samples): Promise<number> {
  const test = {
    interval,
    input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
    promql_expr_test: [{ expr, eval_time: at, exp_samples: [] }],
  };
  writeFileSync(join(dir, "query.json"), JSON.stringify({ evaluation_interval: interval, tests: [test] }));
  const { stdout, stderr } = await runProgram("promtool", ["test", "rules", "query.json"], { cwd: dir });
  const value = /got: ?\{[^}]*\} ([\d.E+-]+)$/mu.exec(stdout + stderr)?.[1];
  if (value === undefined) throw new Error(`Expected one result from ${expr}: ${stdout}${stderr}`);
  return Number(value);
}
