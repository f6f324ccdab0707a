import { toPrintable } from "@fieldbook/kernel/printable";
import type { ToolVerdict } from "@fieldbook/kernel/verdict";
import { formatAccount } from "@fieldbook/input";
import type { WhatIf } from "@fieldbook/load";
import { wrapText } from "@fieldbook/assess";
import { basename } from "node:path";
import type { Scenario } from "./sentences.ts";
import {
  formatLatencyPrediction,
  formatPrediction,
  formatAccuracy,
  formatCaveat,
  formatRate,
  formatSuccess,
} from "./sentences.ts";

const formatParagraph = (text: string): string => `${wrapText(text, 100).join("\n")}\n`;

/** Above this latency error, the prediction is only a rough estimate. */
const roughError = 0.12;

/** The objective only counts as met if the whole predicted range meets it. */
export function getVerdict(
  { answer: conclusion }: WhatIf,
  { objective, hasOutcomes }: Pick<Scenario, "objective" | "hasOutcomes">,
): ToolVerdict {
  if (conclusion === undefined || !hasOutcomes) return "unknown";
  if (conclusion.after.collapses > 0 || conclusion.after.success.mean < objective) return "failed";
  return conclusion.least >= objective && !conclusion.isWide ? "passed" : "unknown";
}

const noOutcomes =
  "The history doesn't say which requests failed. Add an errors column or each request's status, or name an existing column with --column NAME=errors or --column NAME=status.";

/** Returns the report's last line. */
function summarize(result: WhatIf, scenario: Scenario): string {
  const verdict = getVerdict(result, scenario);
  const objective = formatSuccess(scenario.objective);
  if (verdict === "passed") return `Passed: the model meets the objective of ${objective}.`;
  if (verdict === "failed") return `Failed: the model can miss the objective of ${objective}.`;
  if (!scenario.hasOutcomes) return `No verdict. ${noOutcomes}`;
  if (result.answer === undefined) return 'No verdict. To get one, follow the advice after "No prediction" above.';
  return `No verdict. The predicted range is too wide to compare with ${objective}. Narrow it with --servers, --timeout, and --attempts, or try another --load.`;
}

/** A predicted success rate this far below today's means that the service is overloaded. */
const overloadDrop = 0.02;

/** Returns the caveats that come with a prediction. */
function formatCaveats(result: WhatIf, { load, countsAttempts, hasOutcomes }: Scenario): readonly string[] {
  const { recorded, calibrated, check, answer: conclusion } = result;
  if (conclusion === undefined) return [];
  const requested = recorded.busiest * load;
  return [
    ...(hasOutcomes && conclusion.after.success.mean < recorded.success - overloadDrop
      ? [
          `${calibrated!.attempts > 1 ? "The service would be overloaded" : "Peak load would be near or above capacity"}, and the real success rate could be well below the predicted range: the model doesn't carry a backlog over from the peak into the hours after it.`,
        ]
      : []),
    ...(Math.abs(check!.worstError) > roughError
      ? [
          `At some loads, the model's latencies are off by ${Math.round(100 * Math.abs(check!.worstError))}%, so treat this as a rough estimate.`,
        ]
      : []),
    ...(load > 1
      ? [
          `The recorded peak is ${formatRate(recorded.busiest)}, and this prediction is for ${formatRate(requested)}. The model doesn't include limits that were never reached, such as a database's.`,
        ]
      : []),
    ...(countsAttempts || calibrated!.attempts > 1
      ? []
      : ["The history doesn't count attempts, so the model has no retries. If clients retry, pass --attempts."]),
    ...(calibrated!.dependency?.most === Infinity
      ? ["The dependency was never busy, so the model assumes it has unlimited capacity."]
      : []),
  ];
}

export function formatText(result: WhatIf, scenario: Scenario): string {
  const { recorded, check, doubts: modelCaveats } = result;
  const minutes = Math.round(recorded.minutes).toLocaleString("en");
  const successNote =
    Number.isNaN(recorded.success) || !scenario.hasOutcomes ? "" : `, ${formatSuccess(recorded.success)} successful`;
  const heading = `${scenario.name}: ${minutes} ${minutes === "1" ? "minute" : "minutes"}, ${formatRate(recorded.quietest)} to ${formatRate(recorded.busiest)}${successNote}\n`;
  const conclusion =
    modelCaveats.length > 0
      ? `No prediction. ${modelCaveats.map((caveat) => formatCaveat(caveat, result, scenario)).join(" ")}`
      : (scenario.hasOutcomes ? formatPrediction : formatLatencyPrediction)(result, scenario);
  const accuracy = check === undefined || !scenario.hasOutcomes ? [] : [formatAccuracy(check, recorded)];
  const all = [
    conclusion,
    ...accuracy,
    formatCaveats(result, scenario).join(" "),
    `Input: ${scenario.input.map(formatAccount).join(" ")}`,
    ...scenario.warnings.map((warning) => `Warning: ${warning}`),
    summarize(result, scenario),
  ].filter((text) => text !== "");
  return [heading, ...all.map(formatParagraph)].join("\n");
}

/** Formats the fitted graph as an editable file, with a header that describes its source and accuracy. */
export function formatGraphFile(result: WhatIf, scenario: Scenario, files: readonly string[]): string {
  const { recorded, calibrated, check, doubts: modelCaveats } = result;
  const minutes = Math.round(recorded.minutes - recorded.heldBackMinutes).toLocaleString("en");
  const headerLines = [
    `Generated by fieldbook whatif from ${minutes} minutes of ${files.map((file) => basename(file)).join(", ")}.`,
    ...modelCaveats.map((caveat) => `Don't rely on this model: ${formatCaveat(caveat, result, scenario)}`),
    ...(scenario.hasOutcomes ? [] : [`Don't rely on this model: ${noOutcomes}`]),
    ...(check === undefined || !scenario.hasOutcomes ? [] : [formatAccuracy(check, recorded)]),
    "Edit any values that you know. To try a different load, run:",
  ];
  const rate = Number((recorded.busiest * scenario.load).toPrecision(3));
  const command = `fieldbook simulate FILE --set sources.users.arrivals="poisson ${rate}/s"`;
  const lines = [...headerLines.flatMap((text) => wrapText(toPrintable(text), 110)), `  ${command}`];
  return `${lines.map((line) => `# ${line}`).join("\n")}\n\n${calibrated!.text}`;
}

/** Formats the results for `--json`. Times are in µs. */
export function formatJson(result: WhatIf, scenario: Scenario): string {
  const { name, load, objective, change } = scenario;
  const { recorded, check, doubts: modelCaveats, answer: conclusion, calibrated } = result;
  const data = {
    service: name,
    load,
    objective,
    change,
    numbers: scenario.numbers,
    input: scenario.input,
    recorded: scenario.hasOutcomes ? recorded : { ...recorded, success: null },
    check: scenario.hasOutcomes ? check : undefined,
    doubts: modelCaveats.map((caveat) => ({ ...caveat, message: formatCaveat(caveat, result, scenario) })),
    answer:
      conclusion === undefined || !scenario.hasOutcomes
        ? null
        : {
            success: conclusion.after.success.mean,
            least: conclusion.least,
            most: conclusion.most,
            isWide: conclusion.isWide,
            slow: conclusion.after.slow.mean,
            collapses: conclusion.after.collapses,
            runs: conclusion.after.runs,
            remedies: conclusion.remedies.map(({ change: mitigation, outcome, keepsObjective }) => ({
              change: mitigation,
              success: outcome.success.mean,
              keepsObjective,
            })),
          },
    verdict: getVerdict(result, scenario),
    summary: summarize(result, scenario),
    warnings: [...scenario.warnings, ...formatCaveats(result, scenario)],
    graph: calibrated?.text,
  };
  return `${JSON.stringify(data, (_, value: unknown) => (value === Infinity ? "Infinity" : value), 2)}\n`;
}
