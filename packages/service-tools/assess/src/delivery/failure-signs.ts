import type { FileLocation } from "@fieldbook/kernel";
import type { RecordProblem } from "../input/fields.ts";
import { findFlagAt, findTextAt } from "../input/fields.ts";
import type { Fields } from "../input/read-rows.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { fieldNames } from "./deployment-fields.ts";
import { repairWindow } from "./repair-window.ts";

/** The ways that tables say that there was nothing to restore. */
const nothingRestored = /^(?:false|no|[-–—]|n\/?a|null|nil|none|0|(?:0001|1970)-01-01.*)$/i;

/** Returns a record's recovery time as it's written, whether or not it's a timestamp. */
export const findRestoredText = (fields: Fields): string | undefined =>
  fieldNames.restored
    .map((path) => findTextAt(fields, [path]))
    .find((text) => text !== undefined && !nothingRestored.test(text));

/** Whether a record says that the deployment broke something, which it can only have done if it went live. */
export const showsImpact = (fields: Fields): boolean =>
  findRestoredText(fields) !== undefined || findFlagAt(fields, fieldNames.failed) === true;

interface Attempt {
  readonly location: FileLocation;
  readonly service: string | undefined;
  readonly environment: string | undefined;
  readonly at: Timestamp;
  readonly repairs: boolean;
}

/** Reports each deployment that isn't counted as live, although the next one that went live was a repair. */
export function listRepairedAttempts(attempts: readonly Attempt[], live: readonly Attempt[]): readonly RecordProblem[] {
  const isLive = new Set(live);
  const byTarget = Map.groupBy([...attempts, ...live], ({ service, environment }) =>
    JSON.stringify([service, environment]).toLowerCase(),
  );
  return [...byTarget.values()].flatMap((records) =>
    records
      .toSorted((a, b) => a.at - b.at)
      .flatMap((record, index, sorted) => {
        const next = sorted[index + 1];
        if (isLive.has(record) || next === undefined || !isLive.has(next)) return [];
        if (!next.repairs || next.at - record.at > repairWindow) return [];
        const message =
          "it isn't counted as live, but a rollback or hotfix follows it. If it went live, set failed: true";
        return { location: record.location, message };
      }),
  );
}
