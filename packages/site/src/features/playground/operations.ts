import { assertInputSize, decodeInput, formatAccount } from "@fieldbook/input";
import {
  ChangeError,
  parseGraph,
  recordExperiment,
  removePart,
  rename,
  runJob,
  searchWeakSpots,
  setField,
  setLoad,
  sketch,
} from "@fieldbook/playground";
import type { JobResult } from "@fieldbook/playground";
import { importGraph, maxImportBytes } from "@fieldbook/playground/import";
import { parse } from "./model.ts";
import { recordScene } from "./record-scene.ts";

/** An edit made through the diagram or a form. */
export type Change =
  | { readonly kind: "sketch"; readonly line: string }
  | { readonly kind: "field"; readonly id: string; readonly input: string | boolean }
  | { readonly kind: "rename"; readonly id: string; readonly name: string }
  | { readonly kind: "remove"; readonly id: string }
  | { readonly kind: "load"; readonly load: number };

/** A new version of the document, with notes for the user. */
export interface Revision {
  readonly text: string;
  readonly notes: readonly string[];
}

function change(text: string, edit: Change): Revision {
  if (edit.kind === "sketch") return sketch(text, edit.line);
  const graph = parseGraph(text);
  if (graph === undefined) throw new ChangeError("The diagram is empty. Sketch a service first.");
  switch (edit.kind) {
    case "field":
      return { text: setField(text, graph, edit.id, edit.input), notes: [] };
    case "rename":
      return { text: rename(text, graph, edit.id, edit.name), notes: [] };
    case "remove":
      return { text: removePart(text, graph, edit.id), notes: ["Removed. Undo brings it back."] };
    case "load":
      return { text: setLoad(text, graph, edit.load), notes: [] };
  }
}

async function open(file: File): Promise<Revision> {
  assertInputSize(file.name, file.size, maxImportBytes, "Export fewer traces.");
  const content = decodeInput(new Uint8Array(await file.arrayBuffer()), file.name);
  const { format, text, summary, guessed, omitted, unknown = [], input = [] } = importGraph(content, file.name);
  if (format === "graph") return { text, notes: [`Opened ${file.name}.`] };
  const list = (label: string, notes: readonly string[]): string[] =>
    notes.length === 0 ? [] : [`${label}: ${notes.join(" ")}`];
  return {
    text,
    notes: [
      [summary, ...input.map(formatAccount)].join(" "),
      ...list("Unknown", unknown),
      ...list("Guessed", guessed),
      ...list("Left out", omitted),
    ],
  };
}

let search: ReturnType<typeof searchWeakSpots> | undefined;

/** The functions that the page calls in its workers. */
export const operations = {
  parse,
  change,
  open,
  record: recordExperiment,
  recordScene,
  runJob,
  startSearch: (text: string, faults?: readonly string[]) => (search = searchWeakSpots(text, { faults })).next(),
  continueSearch: (results: readonly JobResult[]) => search!.next(results),
};
