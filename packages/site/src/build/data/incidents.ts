/** Runs the incidents that an edition's pages embed. */
import { ContentError } from "@fieldbook/content";
import type { GraphFile, Incident } from "@fieldbook/content/browser";
import { isUserError, seconds } from "@fieldbook/kernel";
import { readServiceGraph } from "@fieldbook/load";
import type { ServiceGraph } from "@fieldbook/load";
import {
  ExperimentError,
  formatServiceGraph,
  listFaults,
  recordExperiment,
  recordTimeline,
  timeline,
} from "@fieldbook/playground";
import type { Recording } from "@fieldbook/playground";
import { isDeepStrictEqual } from "node:util";
import { parse } from "../../features/playground/model.ts";
import type { Model } from "../../features/playground/model.ts";

/** When a fault is active, in µs, and the service that it affects, if any. */
interface Period {
  readonly at: number;
  readonly until: number;
  readonly target: string;
}

/** A run of one standard fault or, if `faults` is empty, of the graph's declared timeline. */
export interface IncidentRun extends Pick<Recording, "run" | "calls" | "faults"> {
  readonly model: Model;
  readonly periods: readonly Period[];
}

export interface IncidentRuns {
  readonly original: IncidentRun;
  readonly fixed: IncidentRun | undefined;
  /** The fault that the card opens on. */
  readonly focus: Period;
}

/** The error for a mistake in the directive. */
const reject = ({ location }: Incident, problem: string, hint: string): ContentError =>
  new ContentError(location, problem, hint);

const listDeclaredIds = ({ incidents = [] }: ServiceGraph): string[] =>
  incidents.map((_, index) => `incident:${index + 1}`);

function applyEdits(incident: Incident, edits: string): GraphFile {
  const { path, text } = incident.graph;
  const changes = edits
    .split(/;|,(?= *[\w.-]+=)/)
    .filter((edit) => edit.trim() !== "")
    .map((edit) => {
      const [, key, value] = /^([^=]+)=(.*)$/s.exec(edit) ?? [];
      if (key !== undefined && value !== undefined)
        return { kind: "set", path: key.trim(), value: value.trim() } as const;
      throw reject(
        incident,
        `"${edit.trim()}" isn't a change.`,
        "Write path=value, such as services.shop.instances=5.",
      );
    });
  return { path, text: formatServiceGraph(readServiceGraph(text, path, changes)) };
}

function record(incident: Incident, { path, text }: GraphFile): IncidentRun {
  const graph = readServiceGraph(text, path);
  const model = parse(text).model!;
  const { fault = "incident:1" } = incident;
  const declared = listDeclaredIds(graph);
  if (declared.includes(fault)) {
    const periods = graph.incidents!.map((item) => ({ ...item, target: "service" in item ? item.service : "" }));
    return { ...recordTimeline(graph), faults: [], model, periods };
  }
  const standard = listFaults(graph).filter(({ kind }) => kind !== "incident");
  const match = standard.find(({ id }) => id === fault);
  if (match !== undefined) {
    const period = { at: seconds(timeline.faultStart), until: seconds(timeline.faultEnd), target: match.target };
    return { ...recordExperiment(graph, [fault]), model, periods: [period] };
  }
  const problem = incident.fault === undefined ? "declares no incidents" : `has no fault "${fault}"`;
  const ids = [...declared, ...standard.map(({ id }) => id)];
  throw reject(incident, `${path} ${problem}.`, `Set fault= to one of: ${ids.join(", ")}.`);
}

function getTimeline({ model: { graph } }: IncidentRun): unknown {
  return [graph.duration, new Set(graph.incidents?.map((item) => ({ ...item, description: "" })))];
}

/** @throws ContentError if a graph is invalid or too big, or the fix changes the timeline */
export function runIncident(incident: Incident): IncidentRuns {
  const { graph, fix, fault = "" } = incident;
  try {
    const original = record(incident, graph);
    const file = typeof fix === "string" ? applyEdits(incident, fix) : fix;
    const fixed = file && record(incident, file);
    // A standard fault follows the graph, but a declared one could be made milder, and any fix would then look good.
    if (fixed?.faults.length === 0 && !isDeepStrictEqual(getTimeline(original), getTimeline(fixed))) {
      const hint = "Declare the same incidents and duration in both versions.";
      throw reject(incident, "The fix changes the incident itself.", hint);
    }
    const index = Math.max(0, listDeclaredIds(original.model.graph).indexOf(fault));
    return { original, fixed, focus: original.periods[index]! };
  } catch (error) {
    if (error instanceof ContentError || !isUserError(error)) throw error;
    if (error instanceof ExperimentError)
      throw reject(incident, error.message, "The page shows this instead of a run.");
    throw reject(incident, "The incident can't be simulated.", error.message);
  }
}
