import type { Call, DurationDistribution, ServiceGraph, Step } from "@fieldbook/load";
import { findOneOf, isLookup, listCallSites } from "../topology.ts";
import { addKeys, createDefaultCache, isDatabase } from "./defaults.ts";
import type { Edit } from "./edit.ts";
import { applyEdits } from "./edit.ts";
import { ChangeError, assertValid } from "./graph-document.ts";
import { listGuessedPaths } from "./guesses.ts";
import { isAsync, listCallFrequencies, meanDuration } from "@fieldbook/load/internal";
import { sizeGuesses } from "./size-guesses.ts";

/** A setting in a form. A boolean is a checkbox, and anything else is a number. */
export interface Field {
  /** Unique in the document. */
  readonly id: string;
  readonly label: string;
  readonly value: number | boolean | undefined;
  /** What an empty field means, such as "no limit". Without it, a value is required. */
  readonly empty?: string;
  readonly isGuess: boolean;
}

/** A source, service, or call, and its most common settings. */
export interface Part {
  /** A name, or a call's path. */
  readonly id: string;
  readonly kind: "source" | "service" | "call";
  readonly title: string;
  readonly fields: readonly Field[];
}

interface Setting extends Omit<Field, "id" | "isGuess"> {
  readonly path: string;
  /** The value of an unchecked checkbox. Default: none, which removes the key. */
  readonly off?: false;
  /** Returns the edits for a new number. For a checkbox, they turn it on. */
  readonly edits: (value: number) => readonly Edit[];
}

const createSetting = (
  label: string,
  path: string,
  value: Field["value"],
  format: (value: number) => unknown,
): Setting => {
  return { label, path, value, edits: (next) => [[path, format(next)]] };
};
const count = (label: string, path: string, value: number | undefined): Setting =>
  createSetting(label, path, value, Number);
const formatMs = (value: number): string => `${Number(value.toFixed(3))} ms`;
const getId = ({ path, label }: Setting): string => `${path} ${label}`;

function buildWorkSettings(step: string, time: DurationDistribution, prefix: string): Setting[] {
  const createWorkSetting = (label: string, value: number, format: (value: number) => string): Setting => ({
    label: `${prefix}${label} (ms)`,
    path: `${step}.work`,
    value: value / 1_000,
    // Replacing the whole step works however it was written.
    edits: (next) => [[step, { work: format(next) }]],
  });
  if (time.kind === "constant") return [createWorkSetting("", time.value, formatMs)];
  if (time.kind === "exponential")
    return [createWorkSetting(", mean", time.mean, (mean) => `exponential ${formatMs(mean)}`)];
  if (time.kind === "empirical" && meanDuration(time) > 0) {
    const mean = meanDuration(time);
    const scaleTo = (meanMs: number): string[] => time.values.map((value) => formatMs((value * meanMs) / mean));
    return [createWorkSetting(", mean", Math.round(mean), (next) => `empirical ${scaleTo(next).join(", ")}`)];
  }
  if (time.kind !== "log-normal") return [];
  const { median, p99 } = time;
  const formatLogNormal = (medianMs: number, p99Ms: number): string =>
    `log-normal median ${formatMs(medianMs)} p99 ${formatMs(p99Ms)}`;
  return [
    // The p99 may be the user's own number, so it only scales if the median would pass it.
    createWorkSetting(", p50", median, (next) =>
      formatLogNormal(next, next * 1_000 <= p99 ? p99 / 1_000 : (next * p99) / median),
    ),
    createWorkSetting(", p99", p99, (next) => formatLogNormal(median / 1_000, next)),
  ];
}

function buildServiceSettings(service: string, graph: ServiceGraph): Setting[] {
  const path = `services.${service}`;
  const { instances, concurrency, queue, steps, requests = {}, healthCheck } = graph.services[service]!;
  const listWorkSettings = (list: string, stepList: readonly Step[], label: string): Setting[] =>
    stepList.flatMap((step, index) =>
      step.kind === "work" ? buildWorkSettings(`${path}.${list}[${index}]`, step.time, label) : [],
    );
  return [
    count("Instances", `${path}.instances`, instances),
    ...(typeof concurrency === "number" ? [count("Workers per instance", `${path}.concurrency`, concurrency)] : []),
    ...listWorkSettings("steps", steps, "Processing time"),
    ...Object.entries(requests).flatMap(([name, stepList]) =>
      listWorkSettings(`requests.${name}`, stepList, `Time for ${name}`),
    ),
    { ...count("Queue limit per instance", `${path}.queue.bound`, queue?.bound), empty: "no limit" },
    createSetting(
      "Health check delay (s)",
      `${path}.healthCheck.unhealthyAfter`,
      (healthCheck?.unhealthyAfter ?? 0) / 1e6,
      (delay) => `${delay} s`,
    ),
    { ...createSetting("Database", `${path}.database`, isDatabase(graph, service), () => true), off: false },
  ];
}

function listRetrySettings(path: string, { retry }: Call): Setting[] {
  const buildEdits = (attempts: number): Edit[] => {
    if (attempts === 1) return [[path, undefined]];
    if (retry !== undefined) return [[`${path}.attempts`, attempts]];
    return [[path, { attempts, backoff: "full-jitter 20 ms to 200 ms" }]];
  };
  const budget = createSetting("Retry budget", `${path}.budget`, retry?.budget !== undefined, () => "10%");
  return [
    { label: "Attempts, including retries", path: `${path}.attempts`, value: retry?.attempts ?? 1, edits: buildEdits },
    ...(retry === undefined ? [] : [budget]),
  ];
}

function listCallSettings(path: string, call: Call, graph: ServiceGraph): Setting[] {
  const { timeout, breaker, cache, optional } = call;
  const choice = findOneOf(graph, { from: path.split(".")[1]!, call });
  const fraction = choice === undefined ? (call.share ?? 1) : new Map(listCallFrequencies(choice)).get(call)!;
  const defaultBreaker = { failureShare: "50%", minimum: 20, window: "10 s", openFor: "5 s" };
  const addCache = (): Edit[] => [
    [`${path}.cache`, createDefaultCache()],
    ...addKeys(Object.keys(graph.sources), graph),
  ];
  const common = [
    { ...createSetting("Timeout (ms)", `${path}.timeout`, timeout && timeout / 1_000, formatMs), empty: "none" },
    ...listRetrySettings(`${path}.retry`, call),
    createSetting("Circuit breaker", `${path}.breaker`, breaker !== undefined, () => defaultBreaker),
  ];
  if (isLookup({ path })) return common;
  const isInService = path.startsWith("services.");
  return [
    ...common,
    ...(isInService && cache === undefined
      ? [createSetting("Send through a message queue", `${path}.async`, isAsync(call), () => true)]
      : []),
    ...(isAsync(call) ? [] : [{ label: "Cache", path: `${path}.cache`, value: cache !== undefined, edits: addCache }]),
    ...(isInService && cache !== undefined && cache.store === undefined
      ? [createSetting("One cache per instance", `${path}.cache.perInstance`, cache.perInstance === true, () => true)]
      : []),
    ...(cache === undefined
      ? []
      : [
          { ...count("Cache entries", `${path}.cache.capacity`, cache.capacity), empty: "no limit" },
          createSetting("Cache TTL (s)", `${path}.cache.timeToLive`, cache.timeToLive / 1e6, (ttl) => `${ttl} s`),
        ]),
    ...(path.startsWith("sources.")
      ? []
      : [
          createSetting("Continue if the call fails", `${path}.optional`, optional === true, () => true),
          createSetting(
            "Requests that call it (%)",
            `${path}.share`,
            Number((100 * fraction).toPrecision(6)),
            (n) => `${n}%`,
          ),
        ]),
  ];
}

function buildSourceSettings(name: string, graph: ServiceGraph): Setting[] {
  const { arrivals, calls, keys } = graph.sources[name]!;
  const path = `sources.${name}`;
  const isSteady = arrivals.kind === "poisson" || arrivals.kind === "constant";
  const format = (rate: number): string => `${arrivals.kind} ${rate}/s`;
  return [
    ...(isSteady ? [createSetting("Requests per second", `${path}.arrivals`, arrivals.rate, format)] : []),
    ...(keys === undefined ? [] : [count("Distinct cache keys", `${path}.keys.count`, keys.count)]),
    ...listCallSettings(`${path}.calls`, calls, graph),
  ];
}

const listSettingsByPart = (graph: ServiceGraph): (Omit<Part, "fields"> & { settings: Setting[] })[] => [
  ...Object.keys(graph.sources).map((id) => {
    return { id, kind: "source" as const, title: id, settings: buildSourceSettings(id, graph) };
  }),
  ...Object.keys(graph.services).map((id) => {
    return { id, kind: "service" as const, title: id, settings: buildServiceSettings(id, graph) };
  }),
  ...listCallSites(graph).map(({ path, from, call }) => {
    return {
      id: path,
      kind: "call" as const,
      title: `${from} → ${call.to}`,
      settings: listCallSettings(path, call, graph),
    };
  }),
];

/** Lists everything in a graph that can be selected, with its settings and whether each is a guess. */
export function listParts(text: string, graph: ServiceGraph): Part[] {
  const guesses = listGuessedPaths(text);
  return listSettingsByPart(graph).map(({ settings, ...part }) => ({
    ...part,
    fields: settings.map((item) => {
      const { label, value, empty, path } = item;
      const isGuess = typeof value === "number" && guesses.some((guessed) => `${path}.`.startsWith(`${guessed}.`));
      return { id: getId(item), label, value, empty, isGuess };
    }),
  }));
}

/**
 * Sets one of the fields from `listParts` to a typed number or a checkbox's state.
 *
 * @throws ChangeError if the value is invalid.
 */
export function setField(text: string, graph: ServiceGraph, id: string, input: string | boolean): string {
  const target = listSettingsByPart(graph)
    .flatMap(({ settings }) => settings)
    .find((candidate) => getId(candidate) === id);
  if (target === undefined) throw new ChangeError("That setting no longer exists. Select the part again.");
  if (input === true) return assertValid(applyEdits(text, target.edits(1)));
  if (input === false || (input.trim() === "" && target.empty !== undefined)) {
    return assertValid(applyEdits(text, [[target.path, target.off]]));
  }
  // Thousands separators are fine, but "2,5" is ambiguous.
  if (!/^(?:(?:\d+|[1-9]\d{0,2}(?:,\d{3})+)(?:\.\d*)?|\.\d+)$/.test(input.trim())) {
    throw new ChangeError("Enter a positive number without a unit, such as 20 or 0.5.");
  }
  const changed = assertValid(applyEdits(text, target.edits(Number(input.replaceAll(",", "")))));
  // Workers that were guessed for another load would make a real rate look like an overload.
  return target.path.endsWith(".arrivals") ? sizeGuesses(changed) : changed;
}
