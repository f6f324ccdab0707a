import { execFileSync } from "node:child_process";
import { globSync } from "node:fs";
import { repoPath } from "../../tools/shared/paths.mjs";
import type { Bench, Row } from "./measure.ts";
import { summarize } from "./measure.ts";

const steps = {
  acknowledge: "acknowledge the page",
  wait: "wait a minute",
  act: "run an action",
  skip: "skip to the handoff",
  debrief: "show the debrief",
  slice: "longest slice of the background replays",
  replays: "all background replays",
} as const;

/** CPU time in seconds. */
export type StepTimes = Readonly<Record<keyof typeof steps, number>>;

function measureStepTimes(file: string): StepTimes {
  const script = repoPath("bench", "src", "drill-steps-run.ts");
  return JSON.parse(execFileSync(process.execPath, [script, file], { encoding: "utf8" })) as StepTimes;
}

/**
 * Measures each kind of step in every drill and reports the slowest drill.
 *
 * A step's time is the main thread's CPU time to simulate it and build its HTML, without browser layout. The replays
 * that score each action run in the background, but the debrief isn't complete without them, so they have the same
 * target.
 */
export const benchmarkDrillSteps: Bench = ({ repetitions }, listener) => {
  const files = globSync(repoPath("book", "drills", "*.drill.yaml"));
  const runs = Array.from({ length: repetitions }, (_, repetition) => {
    listener.progress(`${files.length} drills, repetition ${repetition + 1}`);
    return files.map(measureStepTimes);
  });
  const rows = (Object.keys(steps) as (keyof StepTimes)[]).map((step): Row => ({
    bench: "drill-steps",
    description: `${steps[step]}, slowest of ${files.length} drills`,
    unit: "s",
    ours: summarize(runs.map((drills) => Math.max(...drills.map((times) => times[step])))),
    bar: { kind: "max", value: 0.2 },
  }));
  return Promise.resolve(rows);
};
