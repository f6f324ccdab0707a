import { make } from "../../shared/dom.ts";
import { callWorker } from "../workbench/call-worker.ts";
import type { CounterexampleData } from "../workbench/protocol.ts";
import { milliseconds, renderVerdictLine } from "../workbench/results.ts";
import { createDefaultSetup } from "../workbench/setup.ts";
import type { RunSetup } from "../workbench/setup.ts";
import type { SystemData } from "../workbench/system-data.ts";

/** The number of seeds to search for a failing run. Matches the CLI. */
const runs = 10_000;

/** Finds the smallest run in which a bug affects a client and shows its timeline, like `fieldbook shrink`. */
export function showFailingRun(system: SystemData, mutant: string, container: HTMLElement): void {
  const setup = { ...createDefaultSetup(system.id, system.sizes), mutant };
  container.textContent = "Searching for a failing run…";
  const cancel = callWorker({ kind: "campaign", setup, runs }, (response) => {
    if (response.kind === "rejected") container.textContent = response.message;
    if (response.kind !== "tally") return;
    const [failed] = response.tally.violations;
    if (failed !== undefined) {
      cancel();
      shrinkFrom({ ...setup, seed: failed.seed }, system.code, container);
    } else if (response.tally.runs === runs) {
      container.textContent = `No failure in ${runs} runs.`;
    }
  });
}

function shrinkFrom(setup: RunSetup, code: string, container: HTMLElement): void {
  container.textContent = "Shrinking the failing run…";
  callWorker({ kind: "shrink", setup, code, tryOtherSeeds: true }, (response) => {
    if (response.kind === "rejected") container.textContent = response.message;
    if (response.kind === "counterexample") container.replaceChildren(...renderTimeline(response.counterexample));
  });
}

function renderTimeline({ run, timeline }: CounterexampleData): HTMLElement[] {
  const lines = timeline?.lines.map(({ time, where, description }) =>
    make("li", {}, `${milliseconds(time)}, ${where} ${description}`),
  );
  return [
    renderVerdictLine(run.verdict, `: ${run.property}. ${run.message}`),
    make("ol", { class: "wb-timeline" }, ...(lines ?? [])),
  ];
}
