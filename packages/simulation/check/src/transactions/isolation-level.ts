import type { Anomaly } from "./anomaly.ts";
import type { AnomalyName, AnomalyOrder } from "./anomaly-name.ts";
import { isolationLevels, levels } from "./level-definitions.ts";
import type { CycleKind, IsolationLevel, Level } from "./level-definitions.ts";

/** Undefined if it's unknown. */
export type Presence = boolean | undefined;

/** The anomalies found in a history. */
export interface ObservedAnomalies {
  /** Whether each kind of cycle exists using data dependencies alone, with process order, and with real-time order. */
  readonly cycles: Readonly<Record<CycleKind, Readonly<Record<AnomalyOrder, Presence>>>>;
  /** The anomalies that don't involve a cycle. */
  readonly invalidReads: ReadonlySet<AnomalyName>;
}

export const titleOf = (level: IsolationLevel): string => levels[level].title;

/** Other common names, without hyphens or spaces. */
const aliases: Readonly<Record<string, IsolationLevel>> = {
  strongserializable: "strict-serializable",
  strict: "strict-serializable",
  plss: "strict-serializable",
  conflictserializable: "serializable",
  pl3: "serializable",
  pl3u: "update-serializable",
  pl299: "repeatable-read",
  si: "snapshot-isolation",
  plsi: "snapshot-isolation",
  psi: "parallel-snapshot-isolation",
  plfcv: "forward-consistent-view",
  "pl2+": "consistent-view",
  plcs: "cursor-stability",
  pl2l: "monotonic-view",
  plmsr: "monotonic-snapshot-read",
  pl2: "read-committed",
  rc: "read-committed",
  pl1: "read-uncommitted",
  causal: "causal-cerone",
};

const normalizeName = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9+]/g, "");

/** Looks up a level by any of its names, such as "snapshot-isolation", "Snapshot isolation", or "PL-SI". */
export const findIsolationLevel = (name: string): IsolationLevel | undefined =>
  isolationLevels.find((level) => normalizeName(level) === normalizeName(name)) ?? aliases[normalizeName(name)];

export type LevelVerdict = "holds" | "violated" | "unknown";

/** Derives each level's verdict from the anomalies and from the hierarchy of levels. */
export function evaluateLevels(findings: ObservedAnomalies): Readonly<Record<IsolationLevel, LevelVerdict>> {
  const verdicts = Object.fromEntries(
    isolationLevels.map((level): [IsolationLevel, LevelVerdict] => [level, evaluateLevel(levels[level], findings)]),
  ) as Record<IsolationLevel, LevelVerdict>;
  return propagate(verdicts);
}

/** Marks the levels above a violated one as violated, and those below one that holds as holding. */
export function propagate(
  current: Readonly<Record<IsolationLevel, LevelVerdict>>,
): Readonly<Record<IsolationLevel, LevelVerdict>> {
  const verdicts = { ...current };
  // The list is sorted strongest first, so one pass in each direction is enough.
  for (const level of isolationLevels.toReversed()) {
    if (getImpliedLevels(level).some((weaker) => verdicts[weaker] === "violated")) verdicts[level] = "violated";
  }
  for (const level of isolationLevels) {
    if (verdicts[level] === "holds") for (const weaker of getImpliedLevels(level)) verdicts[weaker] = "holds";
  }
  return verdicts;
}

/** Changes "holds" to "unknown" for the levels that the history can't vouch for. */
export function downgradePasses(
  verdicts: Readonly<Record<IsolationLevel, LevelVerdict>>,
  isUnproven: (level: IsolationLevel) => boolean,
): Readonly<Record<IsolationLevel, LevelVerdict>> {
  const unproven = isolationLevels.filter((level) => verdicts[level] === "holds" && isUnproven(level));
  return { ...verdicts, ...Object.fromEntries(unproven.map((level) => [level, "unknown"])) };
}

const getImpliedLevels = (level: IsolationLevel): readonly IsolationLevel[] =>
  levels[level].implies as readonly IsolationLevel[];

function evaluateLevel(
  { forbids = [], cycles }: Level,
  { cycles: cyclePresence, invalidReads }: ObservedAnomalies,
): LevelVerdict {
  if (forbids.some((name) => invalidReads.has(name))) return "violated";
  if (cycles === undefined) return "unknown";
  const present = cyclePresence[cycles[0]][cycles[1]];
  if (present === undefined) return "unknown";
  return present ? "violated" : "holds";
}

/** Returns the strongest levels that hold and the weakest that are violated. */
export function findBoundary(verdicts: Readonly<Record<IsolationLevel, LevelVerdict>>): {
  readonly strongest: readonly IsolationLevel[];
  readonly weakest: readonly IsolationLevel[];
} {
  const withVerdict = (verdict: LevelVerdict): readonly IsolationLevel[] =>
    isolationLevels.filter((level) => verdicts[level] === verdict);
  const passed = withVerdict("holds");
  const violated = withVerdict("violated");
  return {
    strongest: passed.filter((level) => !passed.some((other) => reaches(other, level))),
    weakest: violated.filter((level) => !violated.some((other) => reaches(level, other))),
  };
}

/** Checks whether a level depends on when transactions began and finished. */
export const needsRealTime = (level: IsolationLevel): boolean => levels[level].cycles?.[1] === "real-time";

/** Checks whether a level depends on the order of each client's transactions. */
export const needsSessions = (level: IsolationLevel): boolean =>
  needsRealTime(level) || levels[level].cycles?.[1] === "process";

/** Checks whether one level implies another, directly or transitively. */
const reaches = (from: IsolationLevel, to: IsolationLevel): boolean =>
  getImpliedLevels(from).some((level) => level === to || reaches(level, to));

const orders: readonly AnomalyOrder[] = ["data", "process", "real-time"];

/** The cycle kinds that each anomaly counts as. */
const kindsOf: Partial<Readonly<Record<AnomalyName, readonly CycleKind[]>>> = {
  G0: ["G0", "G1c", "single", "nonadjacent", "any"],
  G1c: ["G1c", "single", "nonadjacent", "any"],
  "G-single": ["single", "nonadjacent", "any"],
  "G-nonadjacent": ["nonadjacent", "any"],
  "G2-item": ["any"],
};

/** Checks whether an anomaly by itself rules out a level. */
export function rulesOut({ name, order, violates }: Anomaly, level: IsolationLevel): boolean {
  if (violates !== undefined) return level === violates || reaches(level, violates);
  const kinds = kindsOf[name] ?? [];
  const getPresence = (kind: CycleKind): Record<AnomalyOrder, boolean> => {
    const from = kinds.includes(kind) ? orders.indexOf(order) : orders.length;
    return { data: from <= 0, process: from <= 1, "real-time": from <= 2 };
  };
  const cycles = {
    G0: getPresence("G0"),
    G1c: getPresence("G1c"),
    single: getPresence("single"),
    nonadjacent: getPresence("nonadjacent"),
    any: getPresence("any"),
  };
  return evaluateLevels({ cycles, invalidReads: new Set([name]) })[level] === "violated";
}
