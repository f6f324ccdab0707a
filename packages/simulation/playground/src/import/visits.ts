import { pluralize } from "@fieldbook/kernel/internal";
import type { Account, Disposition } from "@fieldbook/input";
import { Ledger, omitted, unresolved, used } from "@fieldbook/input";
import { groupBy } from "@fieldbook/kernel";
import { rankBy } from "../numbers.ts";
import type { CallTiming } from "./call-timing.ts";
import { mayBeSkewed, timeCall } from "./call-timing.ts";
import { AcyclicCalls, assertSize, ImportError, formatNote } from "./draft.ts";
import { linkSpans } from "./link-spans.ts";
import { chooseAttempt, createRetryDetector, formatOperation } from "./retries.ts";
import type { Span } from "./spans.ts";

/** One request handled by one service. Times are in µs. */
export interface Visit extends CallTiming {
  readonly service: string;
  readonly operation: string;
  readonly duration: number;
  /** The service and operation that its trace starts with. */
  readonly route: string;
  /** The spans that make up its own work. */
  readonly spans: readonly Span[];
  /** Its calls, in order. */
  calls: readonly Visit[];
}

export interface Visits {
  /** The requests that came from outside. */
  readonly entries: readonly Visit[];
  readonly traces: number;
  readonly omitted: readonly string[];
  readonly unknown: readonly string[];
  readonly input: readonly Account[];
}

const maxDepth = 500;

const connectionSetup =
  /^(?:[\w-]+\.)+(?:connect|dial|lookup)$|^connect$|^http\.(?:getconn|dns|tls|headers|send|receive)$/;

/** The spans that the import notes mention by name, collected across traces. */
interface Findings {
  readonly ledger: Ledger<Span>;
  readonly detached: Span[];
  readonly extraRoots: Span[];
  readonly asynchronous: Span[];
  readonly unnamed: Span[];
  /** The services that a user's request reached more than once. */
  readonly retried: string[];
  /** Calls that either weren't awaited or have clock skew, such as "shop → mailer". */
  readonly ambiguous: string[];
}

const createFindings = (ledger: Ledger<Span>): Findings => ({
  ledger,
  detached: [],
  extraRoots: [],
  asynchronous: [],
  unnamed: [],
  retried: [],
  ambiguous: [],
});

/** The visit that a span belongs to. */
interface Scope {
  /** Its outermost span. */
  readonly request: Span;
  readonly route: string;
  readonly own: Span[];
}

/**
 * Chooses the span that starts a trace's request: the earliest root or, since clocks differ between hosts, the longest
 * one that overlaps it. If a load balancer started the trace without exporting its span, an orphan takes its place.
 *
 * @param topSpans The spans whose parents aren't in the trace.
 */
function chooseRoot(topSpans: readonly Span[]): Span | undefined {
  const roots = topSpans.filter(({ parent }) => parent === "");
  const enclosesRoots = ({ start, end }: Span): boolean => roots.every((root) => start < root.start && end > root.end);
  const candidates = topSpans
    .filter((span) => span.parent === "" || enclosesRoots(span))
    .toSorted((a, b) => a.start - b.start);
  // A consumer often starts before the request that sent its message has ended, and runs for longer.
  const followsRequest = ({ kind }: Span): boolean => kind === "consumer" && candidates[0]!.kind !== "consumer";
  const overlapping = candidates.filter((span) => span.start <= candidates[0]!.end && !followsRequest(span));
  return rankBy(overlapping, ({ start, end }) => end - start)[0];
}

/** A trace's request, and whether its root span belongs to the user's client rather than a service. */
interface Root {
  readonly visit: Visit;
  readonly isClient: boolean;
}

/** A client that made several requests stays in the graph as their caller. */
function unwrapClients(roots: readonly Root[], { ledger, retried }: Findings): readonly Visit[] {
  const kept = flattenVisits(roots.flatMap(({ visit, isClient }) => (isClient ? (chooseAttempt(visit) ?? []) : visit)));
  const operations = new Set(kept.map(formatOperation));
  const isRetry = createRetryDetector(roots.filter(({ isClient }) => isClient).map(({ visit }) => visit));
  return roots.flatMap(({ visit, isClient }) => {
    if (!isClient) return [visit];
    if (visit.calls.length <= 1) return visit.calls;
    const request = chooseAttempt(visit)!;
    const extra = visit.calls.filter((call) => call !== request);
    const downstream = flattenVisits(extra.flatMap(({ calls }) => calls));
    if (!isRetry(visit) || !downstream.every((call) => operations.has(formatOperation(call)))) return [visit];
    retried.push(request.service);
    for (const span of [...extra, ...downstream].flatMap(({ spans }) => spans))
      ledger.record(span, omitted("in an extra attempt"));
    return [request];
  });
}

/** Turns one trace's spans into at most one request, and records how each span was handled. */
function readTrace(spans: readonly Span[], findings: Findings): Root | undefined {
  const { ledger, detached, extraRoots, asynchronous, unnamed, ambiguous } = findings;
  const children = groupBy(spans, ({ parent }) => parent);
  const listTree = (topSpans: readonly Span[]): ReadonlySet<Span> => {
    const tree = new Set(topSpans);
    for (const { id } of tree) for (const child of children.get(id) ?? []) tree.add(child);
    return tree;
  };
  const skipTree = (top: Span, disposition: Disposition): Visit[] => {
    for (const span of listTree([top])) ledger.record(span, disposition);
    return [];
  };
  const toVisit = (request: Span, timing: CallTiming, route: string, depth: number): Visit => {
    const { service, operation, start, end } = request;
    const own: Span[] = [];
    const calls = collectCalls(request, { request, route, own }, depth).toSorted((a, b) => a.offset - b.offset);
    return { service, operation, route, duration: end - start, ...timing, spans: own, calls };
  };
  const collectCalls = (span: Span, scope: Scope, depth: number): Visit[] => {
    const { request, route, own } = scope;
    if (depth > maxDepth) throw new ImportError(`Trace ${span.trace} is over ${maxDepth} spans deep. Remove it.`);
    ledger.record(span, used());
    own.push(span);
    const calls = (children.get(span.id) ?? []).flatMap((child) => {
      if (child.kind === "consumer" || (span.kind === "producer" && child.service !== span.service)) {
        asynchronous.push(child);
        return skipTree(child, omitted("asynchronous"));
      }
      if (child.service === span.service) return collectCalls(child, scope, depth + 1);
      const timing = timeCall(request, span, child);
      if (!timing.isAwaited && mayBeSkewed(request, span, child)) ambiguous.push(`${span.service} → ${child.service}`);
      return [toVisit(child, timing, route, depth + 1)];
    });
    const { kind, peer: service, operation, start, end } = span;
    if (calls.length > 0) return calls;
    if (kind !== "server" && connectionSetup.test(operation)) return skipTree(span, omitted("for connection setup"));
    if (kind !== "client" || service === span.service) return [];
    if (service !== "")
      return [{ service, operation, route, duration: end - start, ...timeCall(request, span, span), spans: [], calls }];
    if (children.get(span.id)?.some((child) => child.kind === "server") !== true) {
      unnamed.push(span);
      ledger.record(span, unresolved("calling an unnamed target"));
    }
    return [];
  };
  // Startup code and background polling are traced too, but no service is handling a request in them.
  const isRequest = (top: Span): boolean =>
    [...listTree([top])].some(({ kind, service }) => service !== top.service || !["client", "internal"].includes(kind));
  const ids = new Set(spans.map(({ id }) => id));
  const topSpans = spans.filter(({ parent }) => !ids.has(parent));
  const root = chooseRoot(topSpans.filter(isRequest)) ?? chooseRoot(topSpans);
  const roots = topSpans.filter((span) => span === root || span.parent === "");
  const connected = listTree(roots);
  for (const span of spans.filter((item) => !connected.has(item))) {
    detached.push(span);
    ledger.record(span, unresolved("under a missing parent"));
  }
  if (root === undefined || !isRequest(root)) {
    for (const span of roots) skipTree(span, omitted("outside any request"));
    return undefined;
  }
  for (const extra of roots.filter((span) => span !== root)) {
    extraRoots.push(extra);
    skipTree(extra, unresolved("under an extra root"));
  }
  const visit = toVisit(root, { offset: 0, isAwaited: true }, `${root.service} ${root.operation}`, 0);
  const isClient =
    root.kind === "client" &&
    children.get(root.id)?.some(({ kind, service }) => kind === "server" && service === root.service) !== true;
  return { visit, isClient };
}

/** Lists visits breadth first. A callback can remove a visit's calls before they're listed. */
export function flattenVisits(entries: readonly Visit[], prune?: (visit: Visit) => void): Visit[] {
  const visits = [...entries];
  for (const visit of visits) {
    prune?.(visit);
    for (const call of visit.calls) visits.push(call);
  }
  return visits;
}

/** Reconstructs who called whom. The result doesn't depend on the order of the spans. */
export function readVisits(unlinked: readonly Span[]): Visits {
  const spans = linkSpans(unlinked);
  const ledger = new Ledger("span", spans);
  const usable = ledger.keep(
    spans,
    ({ id, service, start, end }) => id !== "" && service !== "" && end - start >= 0 && end < Infinity,
    unresolved("without an ID, a service name, or valid times"),
  );
  // Collectors deliver at least once, so a span can appear twice.
  const getKey = ({ trace, id }: Span): string => `${trace} ${id}`;
  const unique = new Map(usable.map((span) => [getKey(span), span]));
  const sorted = ledger
    .keep(usable, (span) => unique.get(getKey(span)) === span, omitted("duplicated"))
    .map(getKey)
    .toSorted()
    .map((key) => unique.get(key)!);
  const findings = createFindings(ledger);
  const roots = [...groupBy(sorted, ({ trace }) => trace).values()].flatMap(
    (trace) => readTrace(trace, findings) ?? [],
  );
  const entries = unwrapClients(roots, findings);
  assertSize(new Set(flattenVisits(entries).map(({ service }) => service)).size, "Export traces for fewer endpoints.");
  const graph = new AcyclicCalls();
  flattenVisits(entries, (visit) => {
    visit.calls = visit.calls.filter((call) => {
      if (graph.add(visit.service, call.service)) return true;
      for (const span of flattenVisits([call]).flatMap((item) => item.spans))
        ledger.record(span, omitted("in a cycle"));
      return false;
    });
  });
  const count = (number: number, problem: string): string[] =>
    number === 0 ? [] : [`${pluralize(number, "span")} ${problem}`];
  const listServices = (list: readonly Span[]): string[] => list.map(({ service }) => service);
  return {
    entries,
    traces: entries.length,
    input: [ledger.close()],
    omitted: [
      ...formatNote("Asynchronous work", listServices(findings.asynchronous)),
      ...formatNote("Extra attempts of users' retried requests", findings.retried),
      ...formatNote("Calls that would form a cycle, whose time counts as the caller's own", graph.rejected),
      ...count(
        sorted.filter(({ isError }) => isError).length,
        "failed. Errors aren't modeled, and retries look like extra calls.",
      ),
    ],
    unknown: [
      ...count(spans.length - usable.length, "without an ID, a service name, or valid times."),
      ...formatNote(
        "Some parent spans weren't exported, so calls to or from these services may be missing",
        listServices(findings.detached),
      ),
      ...formatNote(
        "Some traces have extra root spans, so calls to or from these services may be missing",
        listServices(findings.extraRoots),
      ),
      ...formatNote(
        "These calls end after their caller and have no client span. They're written as async, which is wrong if the hosts' clocks differ",
        findings.ambiguous,
      ),
      ...formatNote(
        "These calls don't name their target, so their time counts as the caller's own",
        findings.unnamed.map(({ service, operation }) => `${operation} in ${service}`),
      ),
    ],
  };
}
