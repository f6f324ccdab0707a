// A hold is also a delay, and the service's own workers keep running during it. That alone can leave the data wrong.
import type { Trap } from "../backend.ts";
import { isHttp } from "../calls.ts";
import type { Call } from "../calls.ts";
import { nameTables } from "../checks/alarm.ts";
import type { Alarm, KeyParts } from "../checks/alarm.ts";
import { forgive, listRecounts } from "../checks/counts.ts";
import type { Race } from "../checks/races.ts";
import { describeRuns } from "../data/describe-changes.ts";
import { differ, listTables, subtract } from "../data/effects.ts";
import type { Change, Effect } from "../data/effects.ts";
import { isAcknowledged } from "../responses.ts";
import { sendCopies } from "./case.ts";
import type { References } from "./references.ts";
import { reviewIfResponseChanged } from "../checks/changed-response.ts";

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
function addsUp({ normalizer }: References, { alone, orders }: Race, solo: Effect, { compared }: Alarm): boolean {
  const isSum = (total: readonly Change[], own: Effect): boolean =>
    differ(total, [...normalizer.apply(own), ...normalizer.apply(alone[1].effect)]).length === 0;
  const areIndependent = orders.every(({ effect }) => isSum(normalizer.apply(effect), alone[0].effect));
  return areIndependent && compared !== undefined && isSum(compared[1], solo);
}

/** A late call can overwrite a later one, such as its own cleanup, and no fault case shows that. */
function isLastHttpWrite({ label, nth }: Call, calls: readonly Call[]): boolean {
  const last = calls.findLast((call) => isHttp(call) && call.isWrite);
  return last?.label === label && last.nth === nth;
}

/** Repeats a hold with no rival. If the same tables go wrong, the alarm isn't about a race between requests. */
export async function checkWithoutRival(
  references: References,
  race: Race,
  trap: Trap,
  alarms: Alarm[],
): Promise<Alarm[]> {
  const alarm = alarms.find(({ check, changes = [] }) => check === "race" && changes.length > 0);
  if (alarm === undefined || !("call" in trap)) return alarms;
  const { pair, alone, lead } = race;
  const attempt = await references.attempt(async (tools) => {
    await sendCopies(tools, pair[0], lead?.responses.length ?? 0);
    const { responses, calls } = await tools.overlap(
      pair[0],
      { target: pair[1], alone: alone[1], isAbsent: true },
      trap,
    );
    return { response: responses[0]!, effect: await tools.settle(), calls: [...calls] };
  }, references.hasVirtualTime);
  const run = attempt.value;
  if (run === undefined || !attempt.wasSprung) return alarms;
  if (!isAcknowledged(run.response, alone[0].responses[0]!)) {
    // The fault cases check what a timeout leaves behind, after the client's retry.
    const isOnlyTimeout =
      trap.action === "stall" && isLastHttpWrite(trap.call, run.calls) && addsUp(references, race, run.effect, alarm);
    return isOnlyTimeout ? alarms.filter((other) => other !== alarm) : alarms;
  }
  const expected = references.normalizer.apply(alone[0].effect);
  const all = references.normalizer.apply(run.effect);
  const actual = forgive(all, listRecounts(expected, all));
  // As in the overlap, a stalled call's own retries don't count.
  const changes =
    trap.action === "stall" ? differ([...new Set(expected)], [...new Set(actual)]) : differ(expected, actual);
  if (subtract(listTables(alarm.changes!), listTables(changes)).length > 0) return alarms;
  const check = subtract(expected, actual).length > 0 ? "lost" : "duplicate";
  const raceKey: KeyParts = ["race", alarm.detail];
  const replacement: Alarm = {
    ...outcomes[check],
    // A stalled call is an HTTP write that the service gave up on, so the usual advice for a swallowed error applies.
    ...(check === "lost" && trap.action === "stall" && { fix: undefined }),
    check,
    changes,
    detail: `when a call is slow ${nameTables(changes)}`,
    compared: [expected, actual],
    needsReview: alarm.needsReview,
    formerKeys: [raceKey, ...(alarm.formerKeys ?? [])],
    states: describeRuns([
      ["Without the delay", expected],
      [`With the delay (${run.response.status})`, actual],
    ]),
    solo: { step: pair[0], call: trap.call, diagram: attempt.drawDiagram() },
  };
  const { hints } = references.normalizer;
  const judged = check === "lost" ? reviewIfResponseChanged(replacement, run.response, alone[0], hints) : replacement;
  return alarms.map((other) => (other === alarm ? judged : other));
}
