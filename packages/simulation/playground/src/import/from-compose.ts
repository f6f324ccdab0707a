import { pluralize } from "@fieldbook/kernel/internal";
import type { Disposition } from "@fieldbook/input";
import { accountFor, omitted, unresolved, used } from "@fieldbook/input";
import { createDefaultRetry, guessTimeout } from "../document/defaults.ts";
import { guess, placeholder, unknownEntry } from "../document/guesses.ts";
import type { ComposeOptions, PossibleCall, Topology } from "./compose-calls.ts";
import { findTopology, outcomes, servesRequests } from "./compose-calls.ts";
import type { Container } from "./compose-services.ts";
import { readContainers } from "./compose-services.ts";
import { buildService, placeholderWorkers } from "./compose-steps.ts";
import type { Draft, Fields } from "./draft.ts";
import { asFields, assertSize, createNamer, guessArrivals, ImportError, formatNote } from "./draft.ts";

/** A backup or seed script borrows a data store's image for its client. Unlike a store, it has no clients itself. */
const isStoreScript = (container: Container, all: readonly Container[]): boolean =>
  container.isScript &&
  !servesRequests(container) &&
  all.some(({ name, role }) => role === container.role && container.mentions.has(name)) &&
  !all.some(({ mentions }) => mentions.has(container.name));

interface Exclusion {
  readonly reason: string;
  readonly note: string;
  readonly test: (container: Container, all: readonly Container[]) => boolean;
}

/** The containers that don't belong in a graph. The first match gives the reason. */
const exclusions: readonly Exclusion[] = [
  {
    reason: "for monitoring or development",
    note: "Monitoring, admin, and test tools",
    test: ({ role }) => role === "tool",
  },
  { reason: "disabled", note: "Services with a profile or no replicas", test: ({ isOptional }) => isOptional },
  { reason: "run only once", note: "One-off jobs", test: ({ isJob }) => isJob },
  {
    reason: "running a script",
    note: "Scripts on a data store's image that no service refers to",
    test: isStoreScript,
  },
];

function classify(container: Container, isReached: boolean, exclusion?: Exclusion): Disposition {
  if (exclusion !== undefined) return omitted(exclusion.reason);
  if (isReached) return used("on the request path");
  return container.role === "control plane"
    ? used("for config or discovery")
    : unresolved("with no known path from users");
}

const listUnreadSettings = (file: Fields): string[] => [
  ...("include" in file ? ["include"] : []),
  ...Object.entries(asFields(file["services"])).flatMap(([name, service]) =>
    ["env_file", "extends"].filter((key) => key in asFields(service)).map((key) => `${key} in ${name}`),
  ),
];

const listCalls = (calls: readonly PossibleCall[], ...kinds: readonly PossibleCall["outcome"][]): string[] =>
  calls.filter(({ outcome }) => kinds.includes(outcome)).map(({ from, to }) => `${from.name} → ${to.name}`);

const listOutsideCalls = ({ name, outsideHosts }: Container): string[] =>
  outsideHosts.map((host) => `${name} → ${host}`);

function describeUnknowns(modeled: readonly Container[], { calls, entries, reached }: Topology): string[] {
  const listNames = (test: (container: Container) => boolean): string[] => modeled.filter(test).map(({ name }) => name);
  const published = listNames((container) => container.hasPorts && servesRequests(container));
  const entry = `The file doesn't show which service users call, so they call ${unknownEntry}. Replace it, or import with --entry`;
  const reach =
    entries.length > 0
      ? formatNote(
          "The file doesn't show how requests reach these services, so they get no load until you add the calls",
          listNames((container) => classify(container, reached.has(container)).status === "unresolved"),
        )
      : [formatNote(`${entry}. These publish a port`, published)[0] ?? `${entry}.`];
  return [
    ...reach,
    ...formatNote(
      "These may be calls, and are written as comments",
      listCalls(calls, "origin", "startup", "name", "peer"),
    ),
    ...formatNote(
      "The file doesn't show who publishes to or consumes from these brokers, so both are written as comments",
      listNames(({ role }) => role === "queue"),
    ),
  ];
}

function buildSources(entries: readonly string[], getName: (label: string) => string): Fields {
  const sources = entries.map((name) => {
    const calls = { to: getName(name), timeout: guessTimeout(), retry: createDefaultRetry() };
    // The leading space keeps a source's label from colliding with a service name.
    const label = entries.length === 1 ? " users" : ` ${name} users`;
    return [getName(label), { arrivals: guessArrivals(1 / entries.length), calls }] as const;
  });
  return Object.fromEntries(sources);
}

/** Builds a graph from a Compose file, which lists the services but only shows some of their calls. */
export function fromCompose(file: Fields, options: ComposeOptions): Draft {
  const declared = asFields(file["services"]);
  assertSize(Object.keys(declared).length, "Remove the ones you don't need.");
  const containers = readContainers(declared);
  const findExclusion = (container: Container) => exclusions.find(({ test }) => test(container, containers));
  const modeled = containers.filter((container) => findExclusion(container) === undefined);
  const topology = findTopology(containers, modeled, options);
  const { calls, entries, reached } = topology;
  if (entries.length === 0 && !modeled.some(servesRequests)) {
    throw new ImportError(
      "It only has data stores, queues, tools, or disabled services. Add the service that users call.",
    );
  }
  const getName = createNamer();
  const services: Record<string, Fields> = {};
  for (const container of new Set([...reached, ...modeled]))
    services[getName(container.name)] = buildService(container, calls, getName);
  // A graph needs a source, and the source needs something to call.
  if (entries.length === 0)
    services[getName(unknownEntry)] ??= {
      instances: 1,
      concurrency: placeholder(placeholderWorkers),
      steps: [{ work: guess("1 ms") }],
    };
  const listNames = (test: (container: Container) => boolean): string[] =>
    containers.filter(test).map(({ name }) => name);
  const entryNames = entries.map(({ name }) => name);
  return {
    sources: buildSources(entries.length === 0 ? [unknownEntry] : entryNames, getName),
    services,
    summary: `Imported ${pluralize(modeled.length, "service")} from a Compose file.`,
    input: [
      accountFor("container", containers, (container) =>
        classify(container, reached.has(container), findExclusion(container)),
      ),
      accountFor("possible call", calls, ({ outcome }) => outcomes[outcome]),
    ],
    unknown: describeUnknowns(modeled, topology),
    guessed: [
      "Load, service times, timeouts, and retries. Worker counts are placeholders.",
      "Call patterns: each request calls every dependency once, in order, but a proxy picks one backend at random.",
      ...formatNote(
        "The entry point, based on the published ports",
        (options.entries ?? []).length > 0 ? [] : entryNames,
      ),
    ],
    omitted: [
      ...exclusions.flatMap((exclusion) =>
        formatNote(
          exclusion.note,
          listNames((container) => findExclusion(container) === exclusion),
        ),
      ),
      ...formatNote(
        "Calls to config and discovery servers, which aren't made on every request",
        listNames(({ role }) => role === "control plane"),
      ),
      ...formatNote("Calls that would form a cycle", listCalls(calls, "cycle")),
      ...formatNote("URLs of hosts that aren't in this file", modeled.flatMap(listOutsideCalls)),
      ...formatNote("Settings in other files", listUnreadSettings(file)),
    ],
  };
}
