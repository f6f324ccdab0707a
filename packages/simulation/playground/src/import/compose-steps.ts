import type { ContainerRole } from "@fieldbook/input";
import { YAMLSeq } from "yaml";
import { guessTimeout } from "../document/defaults.ts";
import { guess, placeholder } from "../document/guesses.ts";
import type { PossibleCall } from "./compose-calls.ts";
import { isInGraph, outcomes, servesRequests } from "./compose-calls.ts";
import type { Container } from "./compose-services.ts";
import type { Fields } from "./draft.ts";

const processingTimes: Partial<Record<ContainerRole, string>> = {
  proxy: "log-normal median 1 ms p99 5 ms",
  cache: "log-normal median 0.3 ms p99 2 ms",
  queue: "log-normal median 2 ms p99 10 ms",
  database: "log-normal median 40 ms p99 200 ms",
};

/** The same for every service, and high enough that it's rarely the bottleneck. */
export const placeholderWorkers = 100;

/** Returns the backends that a proxy chooses between. It sends each request to one of them, not to all. */
function listRoutes(container: Container, calls: readonly PossibleCall[]): readonly PossibleCall[] {
  const routes = calls.filter(({ to }) => container.role === "proxy" && servesRequests(to));
  return routes.length > 1 ? routes : [];
}

/** Lists the steps that may be missing, as YAML that's valid once it's uncommented. */
function suggestSteps(
  container: Container,
  calls: readonly PossibleCall[],
  getName: (label: string) => string,
): string[] {
  const own = calls.filter(({ from, outcome }) => from === container && outcomes[outcome].status === "unresolved");
  const routes = listRoutes(container, own);
  const clients = calls.filter(({ to, outcome }) => to === container && outcome === "broker");
  const describe = ({ outcome }: PossibleCall): string =>
    outcome === "broker" ? "if it publishes" : "if requests use it";
  return [
    ...(routes.length === 0
      ? []
      : [`- one-of: [${routes.map(({ to }) => getName(to.name)).join(", ")}] # if it routes to them`]),
    ...own
      .filter((call) => !routes.includes(call))
      .map((call) => `- call: ${getName(call.to.name)} # ${describe(call)}`),
    ...clients.map(({ from }) => `- call: { to: ${getName(from.name)}, async: true } # if it consumes`),
  ];
}

/** Builds a container's service, with a step for each call that the file shows and a comment for each that it hints at. */
export function buildService(
  container: Container,
  calls: readonly PossibleCall[],
  getName: (label: string) => string,
): Fields {
  const { role, replicas, isGuessed } = container;
  const own = calls.filter((call) => call.from === container && isInGraph(call));
  const routes = listRoutes(container, own);
  const buildCall = ({ to }: PossibleCall): Fields => ({ to: getName(to.name), timeout: guessTimeout() });
  const steps = new YAMLSeq();
  steps.items = [
    { work: guess(processingTimes[role] ?? "log-normal median 20 ms p99 120 ms") },
    ...own.filter((call) => !routes.includes(call)).map((call) => ({ call: buildCall(call) })),
    ...(routes.length === 0 ? [] : [{ "one-of": routes.map(buildCall) }]),
  ];
  const suggestions = suggestSteps(container, calls, getName);
  if (suggestions.length > 0) steps.comment = suggestions.map((line) => ` ${line}`).join("\n");
  return {
    instances: isGuessed ? guess(replicas) : replicas,
    concurrency: placeholder(placeholderWorkers),
    ...(role === "database" && { database: true }),
    steps,
  };
}
