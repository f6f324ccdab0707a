// A hold is also a delay, and the service's own workers keep running during it. That alone can leave the data wrong.
import type { Trap } from "../backend.ts";
import { isHttp, isSameCall } from "../calls.ts";
import type { Call } from "../calls.ts";
import { differ, listTables, subtract } from "../data/effects.ts";
import type { Change, Effect } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { inheritAllKeys } from "../report/former-keys.ts";
import type { Response } from "../types.ts";
import { contrast, nameTables } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import { reviewIfResponseChanged } from "./changed-response.ts";
import { forgive, listRecounts } from "./counts.ts";
import type { Race } from "./races.ts";
import { succeedsLike } from "./runs.ts";
import type { Run } from "./runs.ts";

/** A repeat of an overlap, with the same hold but no rival. */
interface SoloRun extends Pick<Run, "effect" | "calls"> {
  readonly response: Response;
  readonly trap: Extract<Trap, { call: Call }>;
  drawDiagram(): string;
}

const outcomes = {
  lost: {
    summary: "loses work when a call is slow, with no other request",
    fix: "Start background work only after its data commits, for example through an outbox.",
  },
  duplicate: {
    summary: "repeats work when a call is slow, with no other request",
    fix: "Have each worker claim a job before it starts, and send the same idempotency key with every attempt.",
  },
};

/** Whether neither request changed the other's effect, in series or in the overlap. */
function addsUp(normalizer: Normalizer, { alone, orders }: Race, solo: Effect, { compared }: Alarm): boolean {
  const isSum = (total: readonly Change[], own: Effect): boolean =>
    differ(total, [...normalizer.apply(own), ...normalizer.apply(alone[1].effect)]).length === 0;
  const areIndependent = orders.every(({ effect }) => isSum(normalizer.apply(effect), alone[0].effect));
  return areIndependent && compared !== undefined && isSum(compared[1], solo);
}

/** A late call can overwrite a later one, such as its own cleanup, and no fault case shows that. */
function isLastHttpWrite(held: Call, calls: readonly Call[]): boolean {
  const last = calls.findLast((call) => isHttp(call) && call.isWrite);
  return isSameCall(held, last);
}

/** The fault rules judge a plain timeout. Example: a late charge fails one order, and an unrelated order succeeds. */
const isOnlyTimeout = (normalizer: Normalizer, race: Race, { trap, calls, effect }: SoloRun, alarm: Alarm): boolean =>
  trap.action === "stall" && isLastHttpWrite(trap.call, calls) && addsUp(normalizer, race, effect, alarm);

/**
 * An alarm isn't a race if the same tables go wrong with no rival. Example: a job starts before its row commits, finds
 * nothing, and gives up. That's `lost`.
 */
export function reclassifyIfNoRivalNeeded(normalizer: Normalizer, race: Race, run: SoloRun, alarm: Alarm): Alarm[] {
  const [clean] = race.alone;
  if (!succeedsLike(run.response, clean)) return isOnlyTimeout(normalizer, race, run, alarm) ? [] : [alarm];
  const expected = normalizer.apply(clean.effect);
  const all = normalizer.apply(run.effect);
  const actual = forgive(all, listRecounts(expected, all));
  const isStalled = run.trap.action === "stall";
  // As in the overlap, a stalled call's own retries don't count.
  const changes = isStalled ? differ([...new Set(expected)], [...new Set(actual)]) : differ(expected, actual);
  if (subtract(listTables(alarm.changes!), listTables(changes)).length > 0) return [alarm];
  const check = subtract(expected, actual).length > 0 ? "lost" : "duplicate";
  const replacement: Alarm = {
    ...outcomes[check],
    // A stalled call is an HTTP write that the service gave up on, so the usual advice for a swallowed error applies.
    ...(check === "lost" && isStalled && { fix: undefined }),
    check,
    changes,
    detail: `when a call is slow ${nameTables(changes)}`,
    needsReview: alarm.needsReview,
    ...contrast(["Without the delay", expected], [`With the delay (${run.response.status})`, actual]),
    solo: { step: race.pair[0], call: run.trap.call, diagram: run.drawDiagram() },
  };
  const keyed = inheritAllKeys(replacement, [alarm]);
  const runs = { once: clean, twice: race.kind === "copy" ? race.orders[0] : undefined };
  return [check === "lost" ? reviewIfResponseChanged(keyed, run.response, runs, normalizer) : keyed];
}
