import type { Microseconds } from "@fieldbook/kernel";
import type { CallSite } from "../clients/call-site.ts";
import type { FailureOrigin } from "../graph-run.ts";
import { failures } from "../graph-run.ts";
import type { Attempt, Call } from "../records.ts";
import { origins, phases } from "../records.ts";
import { failureCodes, noFailure } from "./request-stats.ts";

const reasons = [...failures, "queued", "working", "no-response", "full"] as const;
const queued = reasons.indexOf("queued");
const working = reasons.indexOf("working");
const noResponse = reasons.indexOf("no-response");
const full = reasons.indexOf("full");

/** Exceeds the maximum number of instances. */
const instanceRange = 2 ** 17;

/** Packs an origin into a number, so that following a failure allocates nothing. */
const encode = ({ index }: CallSite, reason: number, instance = -1): number =>
  (index * reasons.length + reason) * instanceRange + instance + 1;

const isAwaited = ({ parent, parentGeneration, parentStep }: Call): boolean =>
  parent?.generation === parentGeneration && parent.step === parentStep;

/** Returns the place where an unfinished attempt has lost its time. */
function locate(attempt: Attempt, now: Microseconds): number {
  const { site, phase, startedAt, sentAt, enteredAt } = attempt;
  const instance = attempt.instance?.number;
  if (attempt.isLost || phase === phases.inTransit) return encode(site, noResponse, instance);
  if (phase === phases.waiting || 2 * (startedAt - enteredAt) > now - sentAt) return encode(site, queued, instance);
  if (phase === phases.responded) return encode(site, noResponse, instance);
  const child = phase === phases.calling ? attempt.children?.findLast(isAwaited) : undefined;
  if (child === undefined) return encode(site, working, instance);
  if (child.blame >= 0) return child.blame;
  const hasWaitedForPool =
    child.site.config.pool !== undefined && 2 * ((child.first?.sentAt ?? now) - child.dueAt) > now - child.dueAt;
  if (hasWaitedForPool) return encode(child.site, failureCodes["pool-timeout"]);
  return child.first === undefined ? encode(child.site, queued) : locate(child.first, now);
}

/** Follows each failed request down its calls to the place where it went wrong, without changing the run. */
export class FailureTracer {
  /** By the source's call site and the encoded origin. */
  readonly #counters: Map<number, { count: number }>[] = [];
  readonly #found: { readonly source: string; readonly blame: number; count: number }[] = [];

  callBegan(call: Call): void {
    call.blame = -1;
    if (call.origin === origins.step || call.origin === origins.lookup) (call.parent!.children ??= []).push(call);
  }

  attemptFailed({ call, site, failure, blame, instance }: Attempt): void {
    if (call === undefined) return;
    call.blame = failure === failureCodes.dependency ? blame : encode(site, failure, instance?.number);
  }

  attemptTimedOut(attempt: Attempt, now: Microseconds): void {
    attempt.call!.blame = locate(attempt, now);
  }

  publishFailed(parent: Attempt, site: CallSite): void {
    parent.blame = encode(site, full);
  }

  callEnded(call: Call, failure: number): void {
    const { origin, site } = call;
    if (origin === origins.step || origin === origins.lookup) {
      const siblings = call.parent!.children!;
      const last = siblings.pop()!;
      if (last !== call) siblings[siblings.indexOf(call)] = last;
    }
    if (failure === noFailure) return;
    const reason = call.isWaiting ? (site.config.pool === undefined ? queued : failureCodes["pool-timeout"]) : failure;
    const blame = call.blame < 0 ? encode(site, reason) : call.blame;
    if (origin === origins.source) return this.#count(site, blame);
    if (site.config.optional === true) return;
    if (origin === origins.lookup) call.lookupFor!.blame = blame;
    else if (origin === origins.step && isAwaited(call)) call.parent!.blame = blame;
  }

  #count({ index, from }: CallSite, blame: number): void {
    const counters = (this.#counters[index] ??= new Map<number, { count: number }>());
    const counter = counters.get(blame);
    if (counter !== undefined) return void (counter.count += 1);
    const created = { source: from.name, blame, count: 1 };
    counters.set(blame, created);
    this.#found.push(created);
  }

  record(sites: readonly CallSite[]): FailureOrigin[] {
    return this.#found.map(({ source, blame, count }) => {
      const place = Math.floor(blame / instanceRange);
      const { path } = sites[Math.floor(place / reasons.length)]!;
      return { source, path, reason: reasons[place % reasons.length]!, instance: (blame % instanceRange) - 1, count };
    });
  }
}
