import { UserError } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { toPrintable } from "@fieldbook/kernel/printable";
import { decideVerdict } from "@fieldbook/kernel/verdict";
import type { CheckResult, ToolVerdict } from "@fieldbook/kernel/verdict";
import { isDeepStrictEqual, stripVTControlCharacters } from "node:util";
import { isAcceptedByFormerKey } from "./former-keys.ts";
import type { Cause, Check, Finding, Result, State } from "../types.ts";
import { foldCovered, groupByCause } from "./causes.ts";
import { covers } from "./keys.ts";
import { describeQuickRun, formatCounts } from "./left-out.ts";
import { chooseReproduction, formatReproduction } from "./replay.ts";
import type { Reproduction } from "./replay.ts";
import { formatOffers } from "./settle.ts";

const transactions = "physics/transactions-and-sagas";
const timeouts = "robust/timeouts-retries-idempotency";

/** Each check's usual fix, and the handbook section that explains it. */
const advice: Readonly<Record<Check, readonly [fix: string, section: string]>> = {
  crash: [
    'Await every promise inside a try block, and give each pool and client an "error" listener.',
    "robust/testing#testing-error-handling",
  ],
  race: [
    "Check and write in one step, with a conditional update, a unique index, or a row lock.",
    `${transactions}#lost-updates`,
  ],
  hang: ["Put a timeout on every call, and respond on every error path.", `${timeouts}#choosing-a-timeout`],
  stuck: [
    "Roll back and release the connection in a finally block, and reconnect after an error.",
    "robust/connections#connection-pools-after-a-failover",
  ],
  lost: ["Wait for the write before you respond, and don't swallow its error.", `${transactions}#the-outbox`],
  duplicate: ["Send the same idempotency key with every attempt.", `${timeouts}#idempotency-keys`],
  partial: [
    "Put the writes in one transaction, or make a retry finish the job.",
    `${transactions}#atomicity-and-isolation`,
  ],
};

export interface ReportedFinding extends Omit<Finding, "needsReview"> {
  /** A finding for review leaves the run without a verdict until it's declared or accepted. */
  readonly status: "failed" | "review" | "accepted";
  readonly fix: string;
  /** The ID for `fieldbook docs`. */
  readonly section: string;
  readonly reproduction?: Reproduction;
  /** Other effects of the same cause. Each has to be accepted by its own key. */
  readonly related: readonly ReportedFinding[];
}

export interface Report extends Omit<Result, "findings"> {
  readonly verdict: ToolVerdict;
  readonly findings: readonly ReportedFinding[];
  readonly inferred: readonly string[];
  /** Accepted keys that match no finding. It's empty after a quick run, or if a verdict is missing. */
  readonly unusedKeys: readonly string[];
  /** Accepted keys in a former format that cover several findings, each with the keys to replace it with. */
  readonly broadKeys: readonly { readonly key: string; readonly covers: readonly string[] }[];
}

/** Reads one key from each line. A `#` starts a comment. */
export function parseAccepted(text: string, file: string): string[] {
  return text.split("\n").flatMap((line, index) => {
    const key = line.replace(/(^|\s)#.*/s, "").trim();
    if (key === "") return [];
    if (Object.hasOwn(advice, key.split(" ")[0]!)) return [key];
    throw new UserError(`${file}:${index + 1}: "${key}" isn't a finding's key. Copy the text after "Key:".`);
  });
}

/** Returns a function that reports whether it's seeing these rows for the first time, whatever the statuses were. */
function trackStates(first: readonly State[]): (states?: readonly State[]) => boolean {
  const identify = (states: readonly State[]) => JSON.stringify(states.map(({ changes }) => changes.toSorted()));
  const seen = new Set([identify([]), identify(first)]);
  return (states = []) => {
    const isNew = !seen.has(identify(states));
    seen.add(identify(states));
    return isNew;
  };
}

function toReported([first, ...others]: readonly Finding[], isAccepted: boolean, isComplete: boolean): ReportedFinding {
  const { needsReview, ...finding } = first!;
  const [fix, section] = advice[finding.check];
  const status = isAccepted ? "accepted" : needsReview && !finding.isStrict ? "review" : "failed";
  const related = others.map((other) => toReported([other], isAccepted, isComplete));
  const isNew = trackStates(finding.states);
  const causes = finding.causes.map(({ case: id, when, error, states }) => ({
    case: id,
    when,
    error,
    ...(isNew(states) && { states }),
  }));
  return {
    ...finding,
    causes,
    reproduction: chooseReproduction(finding.causes, isComplete),
    status,
    fix: finding.fix ?? fix,
    section,
    related,
  };
}

export const lacksVerdict = ({ unknown, coverage }: Pick<Result, "unknown" | "coverage">): boolean =>
  unknown.length > 0 || coverage.some((counts) => counts.unknown.length > 0);

const isNamedBy = (line: string, { key, aliases = [] }: Finding): boolean =>
  [key, ...aliases].some((spelling) => covers(line, spelling));

/** Lists the findings that a line of the accepted file accepts. */
const listMatches = (line: string, findings: readonly Finding[]): Finding[] =>
  findings.filter((finding) => isNamedBy(line, finding) || isAcceptedByFormerKey(line, finding, findings));

const checkResults: Readonly<Record<ReportedFinding["status"], CheckResult>> = {
  failed: "failed",
  review: "unknown",
  accepted: "excused",
};

export function buildReport(result: Result, accepted: readonly string[], inferred: readonly string[]): Report {
  const isUnknown = lacksVerdict(result);
  // With --case, a request's only case is the one that ran.
  const isComplete = !isUnknown && !result.quick && !result.coverage.some(({ total }) => total === 1);
  const matches = new Map(accepted.map((key) => [key, listMatches(key, result.findings)]));
  const matched = new Set([...matches.values()].flat());
  const findings = [false, true].flatMap((isAccepted) => {
    const groups = groupByCause(result.findings.filter((finding) => matched.has(finding) === isAccepted));
    return groups.map((group) => toReported(group, isAccepted, isComplete));
  });
  const broadKeys = [...matches].flatMap(([key, found]) => {
    const keys = foldCovered(found.filter((finding) => !isNamedBy(key, finding))).map((finding) => finding.key);
    return keys.length > 1 ? [{ key, covers: keys }] : [];
  });
  const verdict = decideVerdict([
    // An old key only names a route and tables, so it may be accepting a bug that the user has never seen.
    isUnknown || broadKeys.length > 0 ? "unknown" : "passed",
    ...findings.map(({ status }) => checkResults[status]),
  ]);
  const unusedKeys = result.quick || isUnknown ? [] : accepted.filter((key) => matches.get(key)!.length === 0);
  return { verdict, ...result, findings, inferred, unusedKeys, broadKeys };
}

const statusLabels = { failed: "", review: " (for review)", accepted: " (accepted)" };

const formatState = ({ label, changes, bodies = [] }: State): string[] => [
  `  ${label}:`,
  ...bodies.map((body) => `    Response: ${body}`),
  ...changes.map((line) => `    ${line}`),
];

export function formatFinding(finding: ReportedFinding, withDiagram: boolean): string {
  const { check, route, summary, states, causes, status, fix, section, key, diagram } = finding;
  const [first, ...others] = causes;
  const formatError = ({ error }: Cause): string[] => error?.split("\n").map((line) => `    ${line}`) ?? [];
  const isNew = trackStates(states);
  const formatOtherStates = (given: readonly State[] = []): string[] => {
    const changed = given.filter(
      (state, index) => index === given.length - 1 || !isDeepStrictEqual(state, states[index]),
    );
    return isNew(given) ? changed.flatMap(formatState).map((line) => `  ${line}`) : [];
  };
  const examples = others.filter((cause) => causes.find(({ when }) => when === cause.when) === cause).slice(0, 2);
  const shown = others.filter((cause) => cause.states !== undefined || examples.includes(cause));
  return [
    `${check.toUpperCase()}  ${route} ${summary}${statusLabels[status]}`,
    `  When ${first!.when}`,
    ...formatError(first!),
    ...states.flatMap(formatState),
    ...shown.flatMap((cause) => [
      `  Also when ${cause.when}${cause.states ? ` (--case ${cause.case})` : ""}`,
      ...(cause.error === first!.error ? [] : formatError(cause)),
      ...formatOtherStates(cause.states),
    ]),
    ...(others.length > shown.length ? [`  And in ${pluralize(others.length - shown.length, "more case")}`] : []),
    ...formatReproduction(finding.reproduction),
    `  Fix: ${fix}`,
    `  Read: fieldbook docs ${section}`,
    `  Key: ${key}`,
    ...formatOffers(finding).map((line) => `  ${line}`),
    ...finding.related.flatMap((other) => [
      `  From the same call: ${other.route} ${other.summary} (--case ${other.causes[0]!.case})`,
      ...formatOtherStates(other.states),
      ...other.causes.flatMap((cause) => {
        const lines = formatOtherStates(cause.states);
        return lines.length === 0 ? [] : [`    Also when ${cause.when} (--case ${cause.case})`, ...lines];
      }),
      ...(other.fix === fix ? [] : [`    Fix: ${other.fix}`]),
      `    Key: ${other.key}`,
      ...formatOffers(other).map((line) => `    ${line}`),
    ]),
    withDiagram ? `\n${diagram}` : `  Diagram: add --case ${first!.case}`,
  ].join("\n");
}

export const describeBroadKeys = ({ broadKeys }: Report): string[] =>
  broadKeys.map(
    ({ key, covers: keys }) =>
      `No verdict: the old key "${key}" matches ${keys.length} findings. Replace it with the ones you mean:\n  ${keys.join("\n  ")}`,
  );

export const listSkips = ({ notes }: Report): string[] => notes.filter((note) => note.startsWith("Skipped "));

function formatVerdict(report: Report): string {
  const { verdict, findings } = report;
  const count = (status: string): number => findings.filter((finding) => finding.status === status).length;
  const parts = [
    pluralize(count("failed"), "new finding"),
    count("review") > 0 && `${count("review")} for review`,
    count("accepted") > 0 && `${count("accepted")} accepted`,
  ];
  const summary = `${parts.filter((part) => part !== false).join(", ")}. ${formatCounts(report)}`;
  if (verdict === "failed") return `✕ Failed: ${summary}`;
  const nextStep = count("review") > 0 ? ' Settle each finding for review with its "To fail" or "To pass" line.' : "";
  if (verdict === "unknown") return `? No verdict: ${summary}${nextStep}`;
  const hasSkips = listSkips(report).length > 0 || report.quick;
  const lead = hasSkips ? "! Passed, but some cases were skipped" : "✓ Passed";
  return `${lead}: ${summary}\nThis isn't proof. It only covers these requests, with one fault or two overlapping requests at a time.`;
}

/** @param isOneCase Whether only one case ran, so there's room for its diagram. */
export function formatText(report: Report, isOneCase: boolean): string {
  const { findings, coverage, notes, unknown, unusedKeys } = report;
  const shown = findings.filter(({ status }) => isOneCase || status !== "accepted");
  const ordered = shown.toSorted((a, b) => Number(a.status !== "failed") - Number(b.status !== "failed"));
  const lines = [
    ...ordered.map((finding) => `${formatFinding(finding, isOneCase)}\n`),
    ...coverage
      .filter(({ total, unknown: reasons }) => total > 0 || reasons.length === 0)
      .map(
        ({ route, tried, total, tables, rivals }) =>
          `${route}: ${tried} of ${pluralize(total, "case")}, changes ${tables.join(", ") || "nothing"}` +
          (rivals.length > 0 ? `\n  Also overlapped with ${rivals.join(", ")}` : ""),
      ),
    ...notes,
    ...describeQuickRun(report),
    ...describeBroadKeys(report),
    ...(isOneCase ? [] : unusedKeys.map((key) => `Accepted, but not found: ${key}`)),
    ...coverage.flatMap(({ route, unknown: reasons }) => reasons.map((reason) => `No verdict for ${route}: ${reason}`)),
    ...unknown.map((reason) => `No verdict: ${reason}`),
    formatVerdict(report),
  ];
  // The service's output and data could contain terminal escapes.
  return `${stripVTControlCharacters(lines.join("\n")).split("\n").map(toPrintable).join("\n")}\n`;
}
