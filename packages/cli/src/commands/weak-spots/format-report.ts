import { formatPercent } from "@fieldbook/kernel/internal";
import type { Fix, OtherFix, Report, WeakSpot } from "@fieldbook/playground";
import { buildFaultVerdict, describeGuesses } from "@fieldbook/playground";
import type { SearchVerdict } from "./verdict.ts";

const formatFix = ({ title, effect, tradeoff, sideEffects, chapter }: Fix): string[] => [
  `   Fix: ${title}`,
  `        ${effect}`,
  `        Trade-off: ${tradeoff}`,
  ...sideEffects.map(({ summary }) => `        Makes another fault worse. ${summary}`),
  `        Read: ${chapter.title} (/${chapter.path})`,
];

const otherResults = { ineffective: "Not enough", harmful: "Backfired", unconfirmed: "Might help" } as const;

const formatOther = ({ result, title, reason, chapter }: OtherFix): string[] => [
  `   ${otherResults[result]}: ${title} (/${chapter.path})`,
  ...(result === "harmful" ? [`        ${reason}`] : []),
];

function formatSpot(spot: WeakSpot, index: number, isComplete: boolean): string[] {
  const { title, cause, faults, outcome, fixes, otherFixes } = spot;
  const { headline, detail } = buildFaultVerdict(outcome);
  const [worst, ...others] = faults.map(({ label }) => label);
  return [
    `${index + 1}. ${title}`,
    outcome.isFaultFree ? `   ${headline} ${detail}` : `   Fault: ${worst!}. ${headline} ${detail}`,
    `   Cause: ${cause}`,
    ...(spot.restsOn === undefined ? [] : [`   ${spot.restsOn}`]),
    ...(others.length === 0 ? [] : [`   Also triggered by: ${others.join("; ")}`]),
    ...fixes.flatMap(formatFix),
    ...(fixes.length === 0 && isComplete ? ["   None of the standard fixes is enough."] : []),
    ...otherFixes.flatMap(formatOther),
  ];
}

const formatRisks = ({ risks = [] }: Report): string[] =>
  risks.flatMap(({ summary, fault, chapter }) => [
    `Risk: ${summary}`,
    `      Seen when: ${fault.label}. Read: ${chapter.title} (/${chapter.path})`,
  ]);

/** Returns a warning that names the guessed values, or none if there aren't any. */
export const formatGuessWarning = (paths: readonly string[]): string[] =>
  paths.length === 0
    ? []
    : [`These results rest on guesses: ${describeGuesses(paths)}. Replace the values marked "# guessed".`];

function formatTolerated({ tolerated }: Report): string[] {
  if (tolerated.length === 0) return [];
  const costly = tolerated.filter(({ errorRate }) => errorRate >= 0.05);
  const intro = `${tolerated.length} ${tolerated.length === 1 ? "fault" : "faults"} exposed no weak spot.`;
  if (costly.length === 0) return [intro];
  return [
    `${intro} These still fail requests while they last:`,
    ...costly.map(({ fault, errorRate }) => `  ${formatPercent(errorRate).padStart(4)}  ${fault.label}`),
  ];
}

function getStatusSymbol(report: Report, verdict: SearchVerdict["verdict"]): string {
  const { timeline, singlePointsOfFailure, untested, risks = [] } = report;
  if (verdict === "failed") return "✕";
  if (verdict === "unknown") return "?";
  if (timeline !== undefined && (timeline.failed > 0 || timeline.lagSeconds > 0)) return "!";
  return singlePointsOfFailure.length > 0 || untested.length > 0 || risks.length > 0 ? "!" : "✓";
}

/** Formats a weak-spot report for a terminal. */
export function formatReport(report: Report, { verdict, toSettle }: SearchVerdict): string {
  const { status, summary, capacity, weakSpots, singlePointsOfFailure: singlePoints, notes, runs } = report;
  const sections = [
    formatGuessWarning(status === "structure-only" ? [] : (report.guesses ?? [])).map((warning) => `! ${warning}`),
    capacity === undefined ? [] : [capacity.headline, capacity.detail],
    ...weakSpots.map((spot, index) => formatSpot(spot, index, status === "complete")),
    formatRisks(report),
    formatTolerated(report),
    [...(singlePoints.length === 0 ? [] : [`Single points of failure: ${singlePoints.join(", ")}.`]), ...notes],
    [
      `${getStatusSymbol(report, verdict)} ${summary}`,
      ...(runs === 0 ? [] : [`${runs} runs. They show how the model behaves, which may differ from your system.`]),
      ...(toSettle === undefined ? [] : [toSettle]),
    ],
  ];
  const paragraphs = sections.filter((lines) => lines.length > 0).map((lines) => lines.join("\n"));
  return `${paragraphs.join("\n\n")}\n`;
}
