// Rejects passes that prove nothing, because the test never exercised the service.
import { NoVerdictError } from "../errors.ts";
import type { RunResult } from "../model.ts";
import { formatEvidence } from "../report/text.ts";
import { isWriteRequest, listRequestOutcomes } from "./request-outcomes.ts";
import type { RequestOutcome } from "./request-outcomes.ts";

const maxRouteWarnings = 3;

const isUnderTest = ({ phase }: RequestOutcome): boolean => phase === "open";

const routeOf = ({ request, server }: RequestOutcome): string =>
  `${request?.method} ${server}${request?.path.split("?")[0]!.replaceAll(/\/\d+\b/g, "/:id")}`;

const describe = ({ request, result }: RequestOutcome): string =>
  `${request ? `${request.method} ${request.path}` : "The first"} got ${result}`;

/**
 * Keeps the requests before `settle`, and later ones to the same servers. Reading a fake's records at the end says
 * nothing about whether the service works.
 */
function selectTested(outcomes: readonly RequestOutcome[]): RequestOutcome[] {
  const servers = new Set(outcomes.filter(isUnderTest).map(({ server }) => server));
  return outcomes.filter(({ server }) => servers.has(server));
}

/** Lists the first outcome of each route that always got an error. */
const listFailedRoutes = (outcomes: readonly RequestOutcome[]): RequestOutcome[] =>
  [
    ...Map.groupBy(
      outcomes.filter(({ request }) => request),
      routeOf,
    ).values(),
  ]
    .filter((group) => group.some(isUnderTest) && group.every(({ kind }) => kind === "failed" || kind === "rejected"))
    .map((group) => group[0]!);

const describeFailedRoute = (outcome: RequestOutcome): string =>
  `${routeOf(outcome)} never succeeded, even without faults. It got ${outcome.result}.`;

/** Throws if none of the fault-free run's requests clearly succeeded, or if one of the test's writes never did. Returns warnings for other errors. */
export function assertRequestsSucceed(baseline: RunResult): string[] {
  const all = listRequestOutcomes(baseline).filter(({ phase }) => phase !== "startup");
  const own = selectTested(all.filter(({ client }) => client === "test"));
  const calls = all.filter(({ client, request }) => client !== "test" && request);
  const groups = Object.entries({
    "request from the test": own,
    // A health check or a read that works says nothing about the writes.
    "write request from the test": selectTested(own.filter(isWriteRequest)),
    "HTTP request between hosts": own.length > 0 ? [] : calls,
  }).filter(([, group]) => group.length > 0 && group.every(({ kind }) => kind !== "succeeded"));
  const reject = (reason: string): never => {
    throw new NoVerdictError(
      `${reason} Fix the requests or the service, or pass "expectErrors: true" if that's intended.\n\n${formatEvidence(baseline)}`,
    );
  };
  if (groups.length > 0) {
    const failed = groups.find(([, group]) => group.every(({ kind }) => kind === "failed"));
    const [name, group] = failed ?? groups[0]!;
    reject(
      `every ${name} ${failed ? "failed" : "got an error or a redirect"}, even without faults. ${describe(group[0]!)}.`,
    );
  }
  // A sign-in that works says nothing about a checkout that always gets a 401.
  const [failedWrite] = listFailedRoutes(own.filter(isWriteRequest));
  if (failedWrite !== undefined) reject(describeFailedRoute(failedWrite));
  const serverError = own.filter(isUnderTest).find(({ response }) => (response?.status ?? 0) >= 500)?.response;
  return [
    ...(serverError ? [`A request got a ${serverError.status} response without faults.`] : []),
    ...listFailedRoutes([...own, ...calls])
      .slice(0, maxRouteWarnings)
      .map(describeFailedRoute),
  ];
}

/** Rejects a search whose enabled faults had nothing to hit. */
export function rejectMissingTargets(): never {
  throw new NoVerdictError(
    'no fault was injected, because only hosts that aren\'t "stable" can pause or crash. Enable another kind of fault, ' +
      'or pass "faults: []" to test without faults.',
  );
}

/** Rejects a test whose hosts had nothing to say to each other. One with a single host only gets a warning. */
export function assertSingleHost(baseline: RunResult): string {
  if (baseline.logs.size <= 2) {
    return "No two hosts talked between startup and sim.settle(), so there was nowhere to inject a fault.";
  }
  throw new NoVerdictError(
    "no fault was injected before sim.settle(), because the hosts didn't talk to each other between startup and then. " +
      "Check the responses below, call sim.sleep() to wait for background work, " +
      `or pass "faults: []" to test without faults.\n\n${formatEvidence(baseline)}`,
  );
}

/** @param others The hosts that were idle in each other run. A fallback may only be used under a fault. */
export function assertHostsReached(baseline: RunResult, others: readonly (readonly string[])[]): void {
  const idle = baseline.idleHosts.find((name) => others.every((names) => names.includes(name)));
  if (idle === undefined || baseline.logs.size <= 2) return;
  throw new NoVerdictError(
    `nothing connected to ${idle} in any run, not counting startup or the test's own requests. ` +
      `Check the responses below and the service's config. If the test isn't about ${idle}, remove it or start it ` +
      `with "optional: true".\n\n${formatEvidence(baseline)}`,
  );
}
