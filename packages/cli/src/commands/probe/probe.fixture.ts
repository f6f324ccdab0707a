import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "@fieldbook/processes";
import type { buildReport } from "@fieldbook/probe";
import { fieldbookScript, useTempDir } from "../../fieldbook.fixture.ts";

export const post = (...paths: string[]): string => paths.map((path) => `curl -X POST localhost/${path}\n`).join("");

/** Returns a function that writes a project's files to a temporary directory, and probes it. */
export function useProbe(schema: string) {
  const { dir, writeTempFile } = useTempDir();
  return async (name: string, files: Record<string, string>, ...args: string[]) => {
    for (const [file, text] of Object.entries({ "schema.sql": schema, ...files }))
      writeTempFile(`${name}/${file}`, text);
    const command = [fieldbookScript, "probe", ...args, "requests.http", "--json", "report.json"];
    const cwd = join(dir, name);
    const { exitCode, stdout, stderr } = await runProgram(process.execPath, command, { cwd, timeout: 280 });
    if (!existsSync(join(cwd, "report.json"))) throw new Error(`The probe wrote no report:\n${stderr}`);
    const report = JSON.parse(readFileSync(join(cwd, "report.json"), "utf8")) as ReturnType<typeof buildReport>;
    // Users' accepted files can hold a former key, so every test also checks that one still applies.
    const { findings } = report;
    const keys = [...new Set(findings.map(({ formerKeys, status }) => `${status} ${formerKeys[0]}`))];
    return { exitCode, stdout, stderr, report, keys };
  };
}
