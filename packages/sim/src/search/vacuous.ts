// Rejects passes that prove nothing, because the test never exercised the service.
import { NoVerdictError } from "../errors.ts";
import type { Message, RunResult } from "../model.ts";
import { describeMessage } from "../report/describe-message.ts";
import { formatEvidence } from "../report/text.ts";
import { connectionOf } from "./message-shapes.ts";

const startOf = ({ segment }: Message): string =>
  typeof segment === "string" ? "" : segment.toString("latin1", 0, 4000);
/** GraphQL and many JSON APIs report an error inside a 200. */
const errorResponse =
  /^(?:[45]\d\d\b|2\d\d \[?\{ ?(?:"data": ?null, ?)?(?:"errors?": ?(?![ 0]|null|false|\[\]|"")|"(?:ok|success)": ?false))/;

/** A request and its response. */
interface Exchange {
  readonly client: string;
  /** It's missing if the connection was refused, or the protocol isn't HTTP. */
  readonly method: string | undefined;
  /** An HTTP request without a response counts as an error. */
  isError: boolean;
  status?: string;
}

/** Lists the requests before `settle`, except to databases. A response in a protocol other than HTTP is a success. */
function listExchanges({ trace }: RunResult): Exchange[] {
  const exchanges: Exchange[] = [];
  /** The latest request on each connection that speaks HTTP. */
  const latest = new Map<string, Exchange>();
  for (const message of trace) {
    if ("note" in message || message.protocol !== undefined || message.from === message.to) continue;
    const { isRequest, segment, phase } = message;
    const [connection, start] = [connectionOf(message), startOf(message)];
    const [, method] = /^([A-Z]+) \S+ HTTP\/1\./.exec(start) ?? [];
    const [, status] = /^HTTP\/1\.[01] (\d+)/.exec(start) ?? [];
    const request = latest.get(connection);
    if (isRequest && method !== undefined) {
      latest.set(connection, { client: message.from, method, isError: true });
      if (phase === "open") exchanges.push(latest.get(connection)!);
    } else if (isRequest) continue;
    else if (request && status !== undefined && status !== "100") {
      Object.assign(request, { status, isError: errorResponse.test(describeMessage(message) ?? "") });
      if (status === "101") latest.delete(connection);
    } else if (!request && phase === "open" && segment !== "fin") {
      exchanges.push({ client: message.to, method: undefined, isError: typeof segment === "string" });
    }
  }
  return exchanges;
}

/** Returns a warning if only some of the test's requests got a server error without faults. */
export function assertRequestsSucceed(baseline: RunResult): string[] {
  const all = listExchanges(baseline);
  const own = all.filter(({ client }) => client === "test");
  const groups: Record<string, Exchange[]> = {
    "request from the test": own,
    // A health check or a read that works says nothing about them.
    "write request from the test": own.filter(({ method = "" }) => /^(POST|PUT|PATCH|DELETE)$/.test(method)),
    "HTTP request between hosts": own.length > 0 ? [] : all.filter(({ method }) => method !== undefined),
  };
  for (const [name, group] of Object.entries(groups)) {
    if (group.length === 0 || !group.every(({ isError }) => isError)) continue;
    throw new NoVerdictError(
      `every ${name} failed, even without faults. Fix the requests or the service, ` +
        `or pass "expectErrors: true" if they should fail.\n\n${formatEvidence(baseline)}`,
    );
  }
  const failed = own.find(({ status }) => status?.startsWith("5"));
  return failed === undefined ? [] : [`A request got a ${failed.status} response without faults.`];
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
    `nothing connected to ${idle} in any run, not counting startup or the test's requests after sim.settle(). ` +
      `Check the responses below and the service's config. If the test isn't about ${idle}, remove it or start it ` +
      `with "optional: true".\n\n${formatEvidence(baseline)}`,
  );
}
