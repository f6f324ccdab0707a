import type { AnyModelName, Value } from "@fieldbook/check";

/**
 * - `observed`: a recorded history proves the anomaly.
 * - `not observed`: these runs didn't show it, and a control did. This isn't a guarantee.
 * - `no verdict`: the test didn't finish, or its control showed nothing.
 */
export type RunVerdict = "observed" | "not observed" | "no verdict";

/** One line of a history, in the format that `fieldbook check` reads. */
export interface HistoryEvent {
  readonly process: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly value: Value;
}

/** A history, with the `fieldbook check` options for checking it. */
export interface CheckedHistory {
  readonly model: AnyModelName;
  readonly consistency?: string;
  readonly events: readonly HistoryEvent[];
}

export interface TimelineStep {
  /** A transaction or client, such as "T1". Absent for a fault. */
  readonly actor?: string;
  readonly text: string;
}

/** One run of one test at one setting. */
export interface Run {
  readonly outcome: RunVerdict;
  /** The checker's explanation, what the database did instead, or why there's no verdict. */
  readonly detail: string;
  readonly timeline: readonly TimelineStep[];
  /** For the random workload, this is only the transactions that prove the anomaly. */
  readonly history?: CheckedHistory;
  /** The random workload's whole history. It's too large to store in a report. */
  readonly fullHistory?: CheckedHistory;
  /** The checker's names for all the anomalies in the random workload. */
  readonly anomalies?: readonly string[];
}

/** Identifies a test at one setting. */
export interface Cell {
  readonly kind: "scripted" | "random" | "fault";
  readonly test: string;
  readonly setting: string;
  /** The interleaving, so that a stored result can be recognized as out of date. */
  readonly script?: string;
  /** For a fault: whether this is the setting that's meant to withstand it. */
  readonly isStrong?: boolean;
}

/** All runs of a test at one setting, with the run that has the shortest proof as the example. */
export interface Result extends Cell, Run {
  readonly runs: Readonly<Record<RunVerdict, number>>;
}

/** The output of `fieldbook database --json`, and the format of the files in `book/databases`. */
export interface Report {
  readonly product: string;
  readonly title: string;
  readonly version: string;
  /** YYYY-MM-DD, in UTC. */
  readonly date: string;
  /** The host, port, and database, if the user supplied them. */
  readonly target?: string;
  /** The isolation setting that a plain `BEGIN` gets. */
  readonly defaultSetting?: string;
  readonly results: readonly Result[];
}

/** The control for isolation tests: the same statements, each committed on its own. */
export const controlSetting = "no transaction";

export const randomTest = "random workload";

export const formatHistory = ({ events }: CheckedHistory): string =>
  events.map((event) => `${JSON.stringify(event)}\n`).join("");

/** Formats a report as JSON with one result per line, which keeps diffs readable. */
export function formatReport({ results, ...head }: Report): string {
  const lines = results.map((result) => JSON.stringify({ ...result, fullHistory: undefined }));
  return `${JSON.stringify(head).slice(0, -1)},"results":[\n${lines.join(",\n")}\n]}\n`;
}

export const slugify = (text: string): string =>
  text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replaceAll(/^-|-$/g, "");

/** A result's anchor on a page, and the stem of its history's file name. */
export const getCellId = ({ test, setting }: Cell): string => `${slugify(test)}--${slugify(setting)}`;

/** The command that rechecks a history saved as `file`. */
export const formatCheckCommand = (file: string, { model, consistency }: CheckedHistory): string =>
  `fieldbook check ${file} --model ${model}${consistency === undefined ? "" : ` --consistency ${consistency}`}`;

/** The isolation settings in the order they were tested, starting with the control. */
export const listSettings = ({ results }: Report): readonly string[] => [
  ...new Set(results.filter(({ kind }) => kind !== "fault").map(({ setting }) => setting)),
];

export const findResult = ({ results }: Report, test: string, setting: string | undefined): Result | undefined =>
  results.find((result) => result.test === test && result.setting === setting);

/** Counts the transactions or calls in a history. */
export const countOperations = ({ events }: CheckedHistory): number =>
  events.filter(({ type }) => type === "invoke").length;

/** Checks that the same test showed its anomaly without transactions or, for a fault, at a weak setting. */
export const hasControl = ({ test }: Cell, results: readonly Result[]): boolean =>
  results.some(
    (other) =>
      other.test === test &&
      other.outcome === "observed" &&
      (other.setting === controlSetting || other.isStrong === false),
  );
