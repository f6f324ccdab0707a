import type { TrafficRecord } from "./traffic.ts";

const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

/** The records to fit a model on, and the holdout to validate it on. */
export interface Split {
  readonly fitted: readonly TrafficRecord[];
  readonly heldBack: readonly TrafficRecord[];
  /** Every third period of this length is held out. */
  readonly by: "day" | "hour" | "10 minutes";
}

/**
 * Holds out every third day. Shorter histories use hours, or ten-minute blocks.
 *
 * @param records In time order.
 */
export function splitRecords(records: readonly TrafficRecord[]): Split {
  const start = records[0]?.at ?? 0;
  const span = (records.at(-1)?.at ?? 0) - start;
  const [by, length] =
    span >= 2.5 * day
      ? (["day", day] as const)
      : span >= 6 * hour
        ? (["hour", hour] as const)
        : (["10 minutes", 10 * minute] as const);
  const isHoldout = ({ at }: TrafficRecord): boolean => Math.floor((at - start) / length) % 3 === 1;
  return { fitted: records.filter((record) => !isHoldout(record)), heldBack: records.filter(isHoldout), by };
}
