import type { Call } from "../calls.ts";
import type { Comparison } from "../data/columns.ts";
import { describeRuns } from "../data/describe-changes.ts";
import type { LabeledRun } from "../data/describe-changes.ts";
import { listTables } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import { hangMs } from "../responses.ts";
import type { Check, State, Step } from "../types.ts";

/** The parts of a former key that come before and after its route. */
export type KeyParts = readonly [check: Check, detail: string];

/** A failed check in one run. */
export interface Alarm {
  readonly check: Check;
  readonly summary: string;
  /** The rival and the affected tables, as in "with itself (orders)". */
  readonly detail: string;
  readonly states?: readonly State[];
  /** The changes that are missing or extra. */
  readonly changes?: readonly Change[];
  /** The runs that `changes` came from. The key names the columns in which they differ. */
  readonly compared?: Comparison;
  /** The requests that race. */
  readonly pair?: readonly [Step, Step];
  /** The problem's name in the key, if only the responses are wrong. */
  readonly topic?: string;
  readonly needsReview?: boolean;
  /** Only `report/former-keys.ts` reads and writes these. */
  readonly formerKeys?: readonly KeyParts[];
  readonly fix?: string;
  /** The declarations that would settle it. */
  readonly toFail?: string;
  readonly toPass?: string;
  /** The run that showed that an overlap's alarm needs no rival. */
  readonly solo?: { readonly step: Step; readonly call: Call; readonly diagram: string };
}

export const nameTables = (changes: readonly Change[]): string => `(${listTables(changes).join(", ")})`;

/** Returns an alarm whose key names the tables of `changes`. */
export const raise = (check: Check, summary: string, changes: readonly Change[]): Alarm => ({
  check,
  summary,
  changes,
  detail: nameTables(changes),
});

export const isFailure = ({ needsReview }: Alarm): boolean => !needsReview;
export const isRace = ({ check }: Alarm): boolean => check === "race";
export const toReview = (alarm: Alarm): Alarm => ({ ...alarm, needsReview: true });

export const crash: Alarm = { check: "crash", summary: "kills the process", detail: "" };
export const hang: Alarm = { check: "hang", summary: `gets no response within ${hangMs / 1000} s`, detail: "" };
export const drained: Alarm = {
  check: "stuck",
  summary: "stops responding after the fault is repeated",
  detail: "(no recovery)",
};
export const leak: Alarm = {
  check: "stuck",
  summary: "leaves a transaction or an advisory lock open",
  detail: "(open transaction)",
};

/** Returns an alarm's evidence from two runs, each with its label in the report. */
export const contrast = (expected: LabeledRun, actual: LabeledRun): Pick<Alarm, "compared" | "states"> => ({
  compared: [expected[1], actual[1]],
  states: describeRuns([expected, actual]),
});
