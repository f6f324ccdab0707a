import type { ServiceGraph } from "@fieldbook/load";
import { suggest } from "@fieldbook/load/declare";
import { buildDrill } from "./build-drill.ts";
import type { Drill, HardMode } from "./drill.ts";
import type { DrillFile } from "./drill-file.ts";

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

const replaceGiveaways = <Entry extends { readonly giveaway?: boolean }>(
  entries: readonly Entry[] = [],
  added: readonly Entry[] = [],
): readonly Entry[] => [...entries, ...added].filter(({ giveaway }) => giveaway !== true);

/** Builds the drill again with hard mode's evidence, and returns the differences from `normal`. */
export function buildHardMode(
  file: DrillFile,
  graph: ServiceGraph,
  normal: Drill,
  reject: (path: string, message: string, hint: string) => void,
): HardMode | undefined {
  if (file.hard === undefined) {
    for (const list of ["changes", "logs"] as const) {
      const index = file[list]?.findIndex(({ giveaway }) => giveaway === true) ?? -1;
      if (index >= 0)
        reject(`${list}.${index}`, "The drill has no hard mode to hide this in.", "Add hard, or remove giveaway.");
    }
    return undefined;
  }
  const { falseLead, clue, looks: texts = {} } = file.hard;
  const { logs, changes, actions, debrief } = buildDrill(
    {
      ...file,
      changes: replaceGiveaways(file.changes, file.hard.changes),
      logs: replaceGiveaways(file.logs, file.hard.logs),
    },
    graph,
  );
  const before = new Map(normal.actions.map((action) => [action.id, action]));
  const after = new Map(actions.map((action) => [action.id, action]));
  // The fairness check and the stored outcomes only cover the normal mode's actions.
  const altered = [...before.keys(), ...after.keys()].find((id) => !isSame(before.get(id)?.does, after.get(id)?.does));
  if (altered !== undefined) {
    reject(
      "hard.changes",
      `Hard mode can only change the evidence, but it changes the action "${altered.replaceAll(":", " ")}".`,
      "Remove kind or flag from the added change, or replace a hidden change with one that has the same effect.",
    );
  }
  const textPanels = normal.panels.filter(({ kind }) => kind === "text").map(({ id }) => id);
  for (const id of Object.keys(texts)) {
    if (!textPanels.includes(id))
      reject(`hard.looks.${id}`, `The drill has no text panel "${id}".`, suggest(id, textPanels));
  }
  return {
    logs,
    changes,
    texts,
    actions: actions.filter((action) => !isSame(action, before.get(action.id))),
    // The normal clue's panel may no longer show anything.
    debrief: { ...debrief, falseLead, ...(clue !== undefined && { clue: { description: clue, panel: "" } }) },
  };
}
