// npm run rehearse: runs every runbook and every control against every complication. Run it before a release.
// `npm run rehearse -- failover --write` runs each control against its own complication, and stores the page's result.
import { isUserError } from "@fieldbook/kernel";
import {
  formatRun,
  incidents as builtIn,
  listMarkdownIncidents,
  readHandbookRunbook,
  runRunbook,
} from "@fieldbook/rehearse";
import type { AnyIncident, FileIncident, Incident } from "@fieldbook/rehearse";
import {
  buildResult,
  getResultFile,
  isExpectedGrade,
  listProblems,
  loadControls,
  runControl,
} from "@fieldbook/rehearse/testing";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { parseArgs } from "node:util";

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { write: { type: "boolean" }, control: { type: "string" } },
});

const print = (text: string): void => void process.stdout.write(`${text}\n`);

/** Runs three tasks at a time, since a rehearsal spends much of its time waiting. */
async function runAll<Item, Result>(items: readonly Item[], run: (item: Item) => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  const queue = items.entries();
  const work = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await run(item);
  };
  await Promise.all([work(), work(), work()]);
  return results;
}

async function runControls(incident: AnyIncident) {
  const controls = (await loadControls(incident)).filter(({ name }) => name.includes(values.control ?? ""));
  const isWholeTable = values.write !== true && values.control === undefined;
  const cells = controls.flatMap((control) =>
    incident.complications
      .map(({ name }, seed) => ({ control, seed, name }))
      .filter(({ name }) => name === control.complication || isWholeTable),
  );
  return runAll(cells, async ({ control, seed, name }) => {
    // One cell that can't be graded shouldn't hide the rest of the table.
    const { checks, output } = await runControl(incident, control, seed).catch((error: unknown) => {
      if (!isUserError(error)) throw error;
      return { checks: [], output: error.message };
    });
    const problems = listProblems(checks);
    const ok = isExpectedGrade(control, name, checks);
    const result = problems.length === 0 ? "passes" : `fails ${problems.join(", ")}`;
    print(`${ok ? "✓" : "✕"} ${name}, ${control.name}: ${checks.length === 0 ? "has no verdict" : result}`);
    const evidence = [output, ...checks.map((check) => `${check.name}: ${check.saw}`)].join("\n");
    if (!ok || checks.length === 0) print(evidence.replaceAll(/^/gmu, "    "));
    return { control, checks, ok };
  });
}

async function runTable(incident: Incident): Promise<boolean> {
  print(`\n${incident.name}`);
  const steps = readHandbookRunbook(incident);
  const runs = await runAll(values.control === undefined ? [...incident.complications.keys()] : [], async (seed) => {
    const run = await runRunbook(incident, steps, seed);
    print(formatRun(run, run.verdict !== "passed"));
    return run;
  });
  const controls = await runControls(incident);
  const ok = runs.every(({ verdict }) => verdict === "passed") && controls.every((control) => control.ok);
  if (ok && values.write === true) {
    mkdirSync(dirname(getResultFile(incident)), { recursive: true });
    writeFileSync(getResultFile(incident), `${JSON.stringify(buildResult(incident, runs, controls), null, 2)}\n`);
  }
  return ok;
}

/** It has no runbook, so there's no result to store. */
async function runFileTable(incident: FileIncident): Promise<boolean> {
  print(`\n${incident.name}`);
  return (await runControls(incident)).every(({ ok }) => ok);
}

const incidents = [...builtIn, ...listMarkdownIncidents()];
const selected = incidents.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
if (selected.length < positionals.length || (values.write === true && values.control !== undefined)) {
  process.stderr.write(
    `Usage: npm run rehearse -- [${incidents.map(({ name }) => name).join(" ")}] [--write | --control PART_OF_NAME]\n`,
  );
  process.exit(2);
}
const controlNames = (await Promise.all(selected.map(loadControls))).flat().map(({ name }) => name);
if (!controlNames.some((name) => name.includes(values.control ?? ""))) {
  process.stderr.write(`No control's name includes "${values.control}". Choose from:\n${controlNames.join("\n")}\n`);
  process.exit(2);
}
for (const incident of selected) {
  if (!(await (incident.file === undefined ? runTable(incident) : runFileTable(incident)))) process.exitCode = 1;
}
