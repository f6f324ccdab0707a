// Holds one request until there's evidence that its rival has gone as far as it can, and then controls the order.
import { NoVerdict } from "../backend.ts";
import type { Contender, Overlapped, Target } from "../backend.ts";
import { isDurable } from "../calls.ts";
import type { Call } from "../calls.ts";
import { isSuccess } from "../responses.ts";
import type { Response } from "../types.ts";
import type { Link } from "./proxy/link.ts";
import type { ArmedTrap } from "./proxy/wire.ts";
import { briefMs } from "./testbed.ts";
import type { Testbed } from "./testbed.ts";
import { isUnread } from "./threads.ts";

export interface OverlapContext {
  readonly testbed: Testbed;
  readonly calls: readonly Call[];
  /** The idle time after which the two requests' work is over. */
  readonly quietMs: number;
  /** The idle time that pollers need to see their writes. */
  readonly pollMs: number;
  send(target: Target): Promise<Response>;
}

interface Sent {
  readonly done: Promise<Response>;
  response?: Response;
}

const outcomes = {
  finished: "has finished",
  locked: "is waiting for a lock",
  polling: "is polling",
  queued: "is waiting for the same connection",
  unread: "hasn't been read",
  silent: "is asleep",
};
type Outcome = keyof typeof outcomes;

/** A call that a request repeats this much more often than it does on its own is a poll. */
const minPolls = 5;
/** PostgreSQL checks for a deadlock once, 100 ms into a wait. Outlasting that check makes the victim the same each time. */
const deadlockCheckMs = 120;
/** A loop that never ends shouldn't be stepped through forever. */
const maxSteps = 2000;

function begin({ send }: OverlapContext, target: Target): Sent {
  const sent: Sent = { done: send(target).then((response) => (sent.response = response)) };
  return sent;
}

/** Delivers one reply at a time, oldest call first, so that the order doesn't depend on the machine. */
async function finishInLockstep(
  { testbed: { clock, wire }, quietMs }: OverlapContext,
  pair: readonly Sent[],
): Promise<void> {
  for (let steps = 0; steps < maxSteps; steps++) {
    await clock.until((idle) => wire.isHolding || (pair.every(({ response }) => response) && idle.quietMs >= quietMs));
    if (!wire.isHolding) break;
    await clock.untilStill();
    wire.step();
  }
  wire.release();
}

/** Sends the rival while `held` is held, and reports how far it gets. */
async function runRival(
  context: OverlapContext,
  first: Target,
  { target, alone }: Contender,
  held: Link,
): Promise<[Sent, Outcome]> {
  const { testbed, calls } = context;
  const { wire, clock } = testbed;
  const [from, { received }] = [calls.length, held];
  // The held request may have taken its lock on another of its process's connections.
  const isHolder = (id: number) =>
    wire.links.values().some(({ sender, session }) => sender === held.sender && session === id);
  const isOwn = ({ label }: Call): boolean => !wire.background.has(label);
  const isLocked = ({ session, pending }: Link): boolean =>
    pending !== undefined &&
    isOwn(pending.call) &&
    calls.includes(pending.call, from) &&
    clock.lockWaits.some(
      (wait) => wait.session === session && (wait.blockers.length === 0 || wait.blockers.some(isHolder)),
    );
  const usual = Map.groupBy(alone.calls, ({ label }) => label);
  // Only the calls that it also makes on its own count, because a new connection may repeat others.
  const isPolling = (): boolean =>
    Map.groupBy(calls.slice(from).filter(isOwn), ({ label }) => label)
      .entries()
      .some(([label, { length }]) => length >= (usual.get(label)?.length ?? 20 * minPolls) + minPolls);
  const alsoRunsAcrossInstances = testbed.sandbox.instanceCount > 1 && (first.instance ?? 0) === (target.instance ?? 0);
  const silenceMs = (alsoRunsAcrossInstances ? 4 * briefMs : testbed.settleMs) + 2 * (alone.durationMs ?? 0);
  const sent = begin(context, target);
  const lastRequest = [...testbed.pendingRequests].at(-1);
  const classify = (quietMs: number, idleMs: number): Outcome | undefined => {
    if (isPolling()) return "polling";
    if (wire.links.values().some(isLocked)) return quietMs >= deadlockCheckMs ? "locked" : undefined;
    // It has kept making calls, with pauses, for far longer than it needs on its own.
    if (idleMs - quietMs > silenceMs + context.quietMs + testbed.settleMs) return "polling";
    if (quietMs < briefMs) return undefined;
    if (sent.response) return quietMs < context.quietMs ? undefined : held.received > received ? "queued" : "finished";
    if (isUnread(lastRequest?.socket?.localPort ?? 0)) return "unread";
    if (quietMs < silenceMs) return undefined;
    return held.received > received ? "queued" : "silent";
  };
  let outcome: Outcome | undefined;
  await clock.until(({ quietMs, idleMs }) => (outcome = classify(quietMs, idleMs)) !== undefined);
  return [sent, outcome!];
}

export async function startTogether(context: OverlapContext, targets: readonly Target[]): Promise<Overlapped> {
  const { testbed, calls } = context;
  const pair: Sent[] = [];
  testbed.wire.startLockstep();
  for (const target of targets) {
    pair.push(begin(context, target));
    await testbed.clock.untilStill();
  }
  await finishInLockstep(context, pair);
  return { calls, hasTimedOut: false, responses: await Promise.all(pair.map(({ done }) => done)) };
}

export async function overtake(
  context: OverlapContext,
  first: Target,
  rival: Contender,
  armed: ArmedTrap,
): Promise<Overlapped> {
  const { testbed, calls } = context;
  const { wire, clock } = testbed;
  const held = begin(context, first);
  await clock.until(
    ({ quietMs }) => armed.link !== undefined || (held.response !== undefined && quietMs >= context.quietMs),
  );
  if (armed.link === undefined) throw new NoVerdict("the call didn't happen again, so it got no fault.");
  await clock.untilStill();
  if (rival.isAbsent) {
    await testbed.settle(context.quietMs + (rival.alone.durationMs ?? 0));
    armed.released.resolve();
    return { calls, hasTimedOut: false, responses: [await held.done] };
  }
  const isHalfDone = calls.some(
    (call) => call !== armed.link!.pending?.call && isDurable(call) && !wire.background.has(call.label),
  );
  const [second, outcome] = await runRival(context, first, rival, armed.link);
  // A poller that ignores a finished request may still act on half of one.
  if (isHalfDone && outcome === "finished" && context.pollMs > context.quietMs) await testbed.settle(context.pollMs);
  // If the held request gave up and rolled back, the data would look serial.
  if (held.response && !isSuccess(held.response)) wire.reportTimeout();
  wire.record({ from: armed.link.sender, text: `is released, because the other request ${outcomes[outcome]}` });
  const isContested = outcome !== "finished" && outcome !== "unread";
  if (isContested) wire.startLockstep();
  armed.released.resolve();
  if (isContested) await finishInLockstep(context, [held, second]);
  const obstacle = outcome === "unread" || outcome === "silent" ? outcome : undefined;
  return { calls, obstacle, hasTimedOut: false, responses: await Promise.all([held.done, second.done]) };
}
