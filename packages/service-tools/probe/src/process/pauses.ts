// Works out how long a request's work can pause, from its first run.
import { mayTouch } from "../calls.ts";
import type { Call } from "../calls.ts";

export interface TimedCall {
  readonly from: string;
  readonly timeMs: number;
  readonly call: Call;
}

interface Evidence {
  readonly entries: readonly TimedCall[];
  readonly respondedAtMs: number;
  /** The last time before which the data may have changed. */
  readonly changedUntilMs: number;
}

export interface Pauses {
  /** The longest pause in the request's own work. */
  readonly workMs: number;
  /** The longest interval of a poller that sees the request's writes. */
  readonly pollMs: number;
}

const findLongestGap = (timesMs: readonly number[]): number =>
  timesMs.slice(1).reduce((max, timeMs, index) => Math.max(max, timeMs - timesMs[index]!), 0);

/** Whether a background call may pick up what another call wrote. */
function mayPickUp(poll: Call, { decoded }: Call): boolean {
  if ("statements" in decoded)
    return decoded.statements.some(({ targets }) => targets.some((table) => mayTouch(poll, table)));
  if (decoded.kind !== "redis" || poll.decoded.kind !== "redis") return false;
  const polled = poll.decoded.commands.flatMap(({ args }) => args);
  return decoded.commands.some(({ isWrite, args }) => isWrite && polled.includes(args[0] ?? ""));
}

/** A poller counts as part of the request's work, unless nothing happened after it could have seen the writes. */
export function findPauses(run: Evidence, idle: readonly TimedCall[], background: ReadonlySet<string>): Pauses {
  const { entries, respondedAtMs, changedUntilMs } = run;
  const own = entries.filter(({ call }) => !background.has(call.label));
  const lateTimes = own.map(({ timeMs }) => timeMs).filter((timeMs) => timeMs > respondedAtMs);
  const periods = [...Map.groupBy(idle, ({ from, call }) => `${from} ${call.label}`).values()]
    .filter(([poll]) => own.some(({ call }) => mayPickUp(poll!.call, call)))
    .map((group) => (group.length > 2 ? findLongestGap(group.map(({ timeMs }) => timeMs)) : Infinity));
  const pollMs = Math.max(0, ...periods);
  const pickup = entries.find(
    (poll) =>
      background.has(poll.call.label) &&
      own.some(({ call, timeMs }) => timeMs <= poll.timeMs && mayPickUp(poll.call, call)),
  );
  const mayHaveActed =
    changedUntilMs === Infinity ||
    entries.some(({ call, timeMs, from }) => {
      const isAfter = pickup !== undefined && timeMs >= pickup.timeMs;
      if (background.has(call.label)) return isAfter && call.isWrite && timeMs <= changedUntilMs;
      return isAfter || from !== own[0]!.from;
    });
  return { pollMs, workMs: Math.max(findLongestGap([respondedAtMs, ...lateTimes]), mayHaveActed ? pollMs : 0) };
}
