// Plays one drill in a new process, so the JIT is as cold as in a new tab, and prints each step's CPU time as JSON.
import { readFileSync } from "node:fs";
import { createPlayer, readDrill, readMoves } from "../../packages/simulation/drills/src/index.ts";
import type { Scores, StoredOutcomes } from "../../packages/simulation/drills/src/index.ts";
import { initialControls } from "../../packages/site/src/features/drill/controls.ts";
import { renderDebrief } from "../../packages/site/src/features/drill/debrief-view.ts";
import { renderConsole } from "../../packages/site/src/features/drill/drill-view.ts";
import type { StepTimes } from "./drill-steps.ts";

const file = process.argv[2]!;
const drill = readDrill(readFileSync(file, "utf8"), file);
const { outcomes } = JSON.parse(readFileSync(file.replace(/yaml$/, "json"), "utf8")) as StoredOutcomes;
const { play, score } = createPlayer(drill, outcomes);
const data = { id: "drill", drill, outcomes, chapter: { url: "/", name: "Chapter" } };
const encodedMoves: string[] = [];

function measureCpuSeconds(work: () => void): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000_000;
}

/** Simulates and renders one more move, with nothing prepared in advance. */
const measureStep = (move: string): number =>
  measureCpuSeconds(() => {
    encodedMoves.push(move);
    const moves = readMoves(encodedMoves.join(), drill);
    const state = play(moves);
    const view = { drill, state, attempt: 0, role: undefined, teamMoves: "", controls: initialControls, mapWidth: 900 };
    if (state.phase !== "debrief") renderConsole(view).toString();
    else renderDebrief(data, view, { scores: score(moves), next: undefined, playground: undefined }).toString();
  });

const [service] = Object.keys(drill.graph.services);
const fix = outcomes.response!.ids[0] ?? `scale:${service}:1`;
const steps = {
  acknowledge: measureStep("phone"),
  wait: measureStep("wait"),
  act: Math.max(measureStep(`act.restart:${service}:all`), measureStep(`act.${fix}`)),
  skip: measureStep("hand-over") + measureStep("tell.0"),
  debrief: measureStep("explain.0"),
};

const finished = readMoves(encodedMoves.join(), drill);
const slices: number[] = [];
const results: (Scores | undefined)[] = [];
while (results.at(-1) === undefined) slices.push(measureCpuSeconds(() => void results.push(score(finished))));

const times: StepTimes = {
  ...steps,
  slice: Math.max(...slices),
  replays: slices.reduce((sum, seconds) => sum + seconds, 0),
};
process.stdout.write(JSON.stringify(times));
