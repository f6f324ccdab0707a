import { toPrintable } from "@fieldbook/kernel/printable";
import { accountFor, describeForeignFormat, formatAccount, omitted as omit, used } from "@fieldbook/input";
import type { ServiceGraph } from "@fieldbook/load";
import { readServiceGraph } from "@fieldbook/load";
import { DeclarationError } from "@fieldbook/load/declare";
import { Document } from "yaml";
import { checkLatency } from "./check-latency.ts";
import { checkReach } from "./check-reach.ts";
import type { ComposeOptions } from "./compose-calls.ts";
import type { Draft, Fields, ImportNotes } from "./draft.ts";
import { asFields, ImportError } from "./draft.ts";
import { fromCompose } from "./from-compose.ts";
import { fromTraces } from "./from-traces.ts";
import { parseFile } from "./parse-file.ts";
import { listJaegerTraces, listOtlpResources, readJaegerSpans, readOtlpSpans } from "./spans.ts";
import { sizeGuesses } from "../document/size-guesses.ts";

export interface ImportedGraph extends ImportNotes {
  readonly format: "graph" | "drill" | "compose" | "otlp" | "jaeger";
  /** A service graph file. It's valid unless the format is `graph`, which is returned unchanged so that it can be fixed. */
  readonly text: string;
}

/** Formats an import's notes as lines of text. */
export const formatImportNotes = ({ summary, guessed, omitted, unknown = [], input = [] }: ImportNotes): string[] => [
  summary,
  ...input.map(formatAccount),
  ...(unknown.length === 0 ? [] : ["Unknown:", ...unknown.map((note) => `- ${note}`)]),
  ...(guessed.length === 0 ? [] : ["Guessed:", ...guessed.map((note) => `- ${note}`)]),
  ...(omitted.length === 0 ? [] : ["Left out:", ...omitted.map((note) => `- ${note}`)]),
];

function readGraph(document: Document): ServiceGraph {
  try {
    return readServiceGraph(document.toString(), "graph.yaml");
  } catch (error) {
    if (!(error instanceof DeclarationError)) throw error;
    const { path, message, hint } = error.problems[0]!;
    throw new ImportError(`It doesn't fit in a service graph${path === "" ? "" : ` at ${path}`}. ${message} ${hint}`, {
      cause: error,
    });
  }
}

function write(
  format: ImportedGraph["format"],
  fields: Fields,
  draft: ImportNotes & Pick<Draft, "traced">,
): ImportedGraph {
  const document = new Document(fields, { aliasDuplicateObjects: false });
  const graph = readGraph(document);
  const checked =
    draft.traced === undefined ? draft : checkLatency(graph, draft.traced, checkReach(graph, draft.traced, draft));
  const { summary, guessed, omitted, unknown = [], input = [], latency } = checked;
  const notes = {
    summary,
    guessed: guessed.map(toPrintable),
    omitted: omitted.map(toPrintable),
    unknown: unknown.map(toPrintable),
    input,
    latency,
  };
  document.commentBefore = formatImportNotes(notes)
    .map((line) => ` ${line}`)
    .join("\n");
  const text = document.toString({ lineWidth: 120 });
  return { format, text: format === "otlp" || format === "jaeger" ? sizeGuesses(text) : text, ...notes };
}

function fromDrill({ drill, graph, faults, ends = "1 h" }: Fields): ImportedGraph {
  if (typeof graph === "string") throw new ImportError(`This drill's graph is in ${graph}. Open that file instead.`);
  const incidents = [...[asFields(graph)["incidents"] ?? []].flat(), ...Object.values(asFields(faults))];
  const notes = {
    summary: "Opened the drill's graph, with its faults as incidents.",
    guessed: [],
    omitted: ["The drill's releases, panels, and actions."],
  };
  return write("drill", { name: drill, duration: ends, ...asFields(graph), incidents }, notes);
}

function describeOtherContent(object: Fields): string {
  if ("apiVersion" in object && "kind" in object) return "It looks like a Kubernetes manifest, which isn't supported.";
  if ("include" in object) return "It only includes other files. Merge them with docker compose config.";
  if (Object.values(object).some((value) => "image" in asFields(value) || "build" in asFields(value)))
    return 'It looks like a version 1 Compose file, which needs its services moved under "services:".';
  return "It has no services or spans.";
}

/** A Collector can write traces, metrics, and logs to one file. */
function noteOtherRecords(draft: Draft, objects: readonly Fields[]): Draft {
  const hasSpans = (object: Fields): boolean => listOtlpResources(object).length + listJaegerTraces(object).length > 0;
  if (objects.every(hasSpans)) return draft;
  const records = accountFor("record", objects, (object) =>
    hasSpans(object) ? used("with spans") : omit("with metrics, logs, or other data"),
  );
  return { ...draft, input: [...draft.input, records] };
}

function convert(content: string, fileName: string, options: ComposeOptions): ImportedGraph {
  const objects = parseFile(content);
  const first = objects.find((object) => Object.keys(object).length > 0) ?? {};
  const toImportedGraph = (format: ImportedGraph["format"], { sources, services, ...notes }: Draft): ImportedGraph =>
    write(
      format,
      { name: toPrintable(fileName).trim().slice(0, 100) || "Imported", duration: "5 min", sources, services },
      notes,
    );
  const resources = objects.flatMap(listOtlpResources);
  const traces = objects.flatMap(listJaegerTraces);
  if (resources.length + traces.length > 0) {
    const spans = [...resources.flatMap(readOtlpSpans), ...traces.flatMap(readJaegerSpans)];
    return toImportedGraph(resources.length > 0 ? "otlp" : "jaeger", noteOtherRecords(fromTraces(spans), objects));
  }
  if ("drill" in first) return fromDrill(first);
  const services = Object.values(asFields(first["services"])).map(asFields);
  if ("sources" in first || services.some((service) => "steps" in service)) {
    return { format: "graph", text: content, summary: "It's already a service graph.", guessed: [], omitted: [] };
  }
  if (services.length === 0) {
    throw new ImportError(`${describeOtherContent(first)} Use a Compose file, or OTLP or Jaeger traces as JSON.`);
  }
  if (objects.filter((object) => "services" in object).length > 1) {
    throw new ImportError("It has several YAML documents. Merge them with docker compose config.");
  }
  return toImportedGraph("compose", fromCompose(first, options));
}

/**
 * Converts traces, a Compose file, or a drill to a service graph. The format is detected from the content.
 *
 * @param fileName Becomes the graph's name, and is used in error messages.
 * @throws ImportError if the file can't be converted.
 */
export function importGraph(content: string, fileName: string, options: ComposeOptions = {}): ImportedGraph {
  try {
    return convert(content, fileName, options);
  } catch (error) {
    if (!(error instanceof ImportError)) throw error;
    // Another format is only named once reading has failed, because one file can hold several.
    const foreign = content.includes('"resourceSpans"') ? undefined : describeForeignFormat(content);
    throw new ImportError(toPrintable(`Can't import ${fileName}. ${foreign ?? error.message}`), { cause: error });
  }
}
