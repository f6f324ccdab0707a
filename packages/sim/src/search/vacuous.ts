// Rejects passes that prove nothing, because the test never exercised the service.
import { NoVerdictError } from "../errors.ts";
import type { RunResult } from "../model.ts";
import { formatEvidence } from "../report/text.ts";
import { isSignInOrUp, isWriteRequest, listRequestOutcomes, pathOf } from "./request-outcomes.ts";
import type { RequestOutcome } from "./request-outcomes.ts";

const maxRouteWarnings = 3;

/** A fake may decline a card, lack a record, or be down on purpose. These errors mean a wrong URL, key, or format. */
const isMisdirected = ({ request, response }: RequestOutcome): boolean =>
  [400, 401, 403, 405].includes(response?.status ?? 0) ||
  (response?.status === 404 && !/^(GET|HEAD)$/.test(request?.method ?? "")) ||
  ["3", "7", "12", "16"].includes(response?.headers["grpc-status"] ?? "");

const allFailed = (group: readonly RequestOutcome[]): boolean =>
  group.length > 0 && group.every(({ error }) => error !== undefined);

const routeOf = (outcome: RequestOutcome): string =>
  `${outcome.request?.method} ${outcome.server}${pathOf(outcome).replaceAll(/\/\d+\b/g, "/:id")}`;

/** Only the test's author can tell an intended rejection from a mistake, so these routes don't affect the verdict. */
function warnAboutFailedRoutes(outcomes: readonly RequestOutcome[]): string[] {
  const routes = Map.groupBy(
    outcomes.filter(({ request }) => request),
    routeOf,
  );
  return [...routes]
    .filter(([, group]) => allFailed(group))
    .slice(0, maxRouteWarnings)
    .map(([route, group]) => `${route} never succeeded, even without faults. It got ${group[0]!.error}.`);
}

/** Throws if the fault-free run's requests all failed, and returns warnings if only some did. */
export function assertRequestsSucceed(baseline: RunResult): string[] {
  const all = listRequestOutcomes(baseline);
  const own = all.filter(({ client, phase }) => client === "test" && phase === "open");
  const signedIn = own.filter((outcome) => !isSignInOrUp(outcome));
  const calls = all.filter(({ client, phase, request }) => client !== "test" && phase !== "startup" && request);
  const groups: Record<string, RequestOutcome[]> = {
    "request from the test": own,
    // A health check, a read, or a sign-in that works says nothing about the others.
    "write request from the test": own.filter(isWriteRequest),
    "request after signing in": signedIn,
    "write request after signing in": signedIn.filter(isWriteRequest),
    "HTTP request between hosts": own.length > 0 ? [] : calls,
  };
  for (const [name, group] of Map.groupBy(calls, ({ server }) => server)) {
    if (group.every(isMisdirected)) groups[`request to ${name}`] = group;
  }
  for (const [name, group] of Object.entries(groups)) {
    if (!allFailed(group)) continue;
    const { request, error } = group[0]!;
    const example = request ? `${request.method} ${request.path}` : "The first";
    throw new NoVerdictError(
      `every ${name} failed, even without faults. ${example} got ${error}. Fix the requests or the service, ` +
        `or pass "expectErrors: true" if that's intended.\n\n${formatEvidence(baseline)}`,
    );
  }
  const failed = own.map(({ response }) => response?.status ?? 0).find((status) => status >= 500);
  const warnings = warnAboutFailedRoutes([...own, ...calls]);
  return failed === undefined ? warnings : [`A request got a ${failed} response without faults.`, ...warnings];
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
