import {
  describeLevels,
  describeOperation,
  describeTransaction,
  explainAnomaly,
  grouped,
  likelyCause,
  nameAnomaly,
  nameProcesses,
} from "@fieldbook/check";
import type { HistoryVerdict, RecordedHistory } from "@fieldbook/check";
import { pluralize } from "@fieldbook/kernel/internal";
import { formatVerdict } from "../../terminal.ts";

/** Returns an operation's line, or its number if the whole history is on one line. */
function formatLocation({ lines }: RecordedHistory, index: number): string {
  const isOneLine = lines.length > 1 && lines[0] === lines.at(-1);
  return isOneLine ? `operation ${index + 1}` : `line ${lines[index] ?? "?"}`;
}

const formatLabel = (verdict: HistoryVerdict["verdict"]["verdict"]): string =>
  formatVerdict(verdict).replace(/[a-z]/, (char) => char.toUpperCase());

function formatUnknown(message: string): string {
  const limit = /^No verdict.*?(time limit|memory limit|limit of)/.exec(message)?.[1];
  const option = limit === "time limit" ? "--timeout" : limit === "memory limit" ? "--memory" : "--max-steps";
  return `${formatLabel("unknown")}: ${message}${limit === undefined ? "" : ` Raise ${option} to search further.`}`;
}

/** Formats the report for a check that was stopped before it had any results. */
export function formatStopped(
  { file, model, json }: { readonly file: string; readonly model?: string; readonly json?: true },
  message: string,
): string {
  if (json === true) return `${JSON.stringify({ file, model, warnings: [], verdict: "unknown", message }, null, 2)}\n`;
  return `${file}\n${formatUnknown(message)}\n`;
}

export function formatText(file: string, historyVerdict: HistoryVerdict): string {
  const { recorded, model, consistency, words: labels, verdict, chosen, transactions } = historyVerdict;
  const { history, form, names, warnings } = recorded;
  const withNames = (text: string): string => nameProcesses(text, (process) => names.get(process));
  const unit = transactions === undefined ? "operation" : "transaction";
  const size = `${grouped(history.length)} ${unit}${history.length === 1 ? "" : "s"}`;
  const lines = [`${file}: ${size} (format: ${form}, model: ${model})`, ...warnings];
  if (verdict.verdict === "holds") {
    const detail = "steps" in verdict ? `. Found a valid order in ${pluralize(verdict.steps, "step")}` : "";
    lines.push(`${formatLabel("holds")}: ${labels[0]}${detail}.`);
  } else if (verdict.verdict === "unknown") {
    lines.push(formatUnknown(withNames(verdict.message)));
  } else {
    const { says: message, operations, anomaly } = verdict.contradiction;
    lines.push(`${formatLabel("violated")}: ${labels[1] === undefined ? "" : `${labels[1]}. `}${withNames(message)}`);
    const describe = (index: number, position: number): string => {
      const operation = history[index]!;
      const client = names.get(operation.process) ?? `process ${operation.process}`;
      const name = transactions === undefined ? "" : `T${position + 1}  `;
      const action = operation.f === "txn" ? describeTransaction(history, index) : describeOperation(operation);
      return `  ${name}${formatLocation(recorded, index)}: ${client}  ${action}`;
    };
    lines.push(...operations.map(describe));
    if (anomaly !== undefined) lines.push(`Anomaly: ${anomaly}`);
    const cause = chosen && likelyCause(history, chosen.model, verdict.contradiction);
    if (cause !== undefined) lines.push(`Likely cause: ${withNames(cause.says)}`, ...cause.operations.map(describe));
  }
  if (transactions !== undefined) lines.push(...describeLevels(transactions));
  if (
    consistency === "repeatable-read" &&
    verdict.verdict === "violated" &&
    transactions?.levels["snapshot-isolation"] === "holds"
  ) {
    lines.push(
      "PostgreSQL's REPEATABLE READ means snapshot isolation. To check that, use --consistency snapshot-isolation.",
    );
  }
  return `${lines.join("\n")}\n`;
}

export function formatJson(file: string, historyVerdict: HistoryVerdict): string {
  const { recorded, model, consistency, verdict, chosen, transactions } = historyVerdict;
  const { history, form, lines, warnings } = recorded;
  const steps = "steps" in verdict ? { steps: verdict.steps } : {};
  const toJson = (index: number): object => ({ index, line: lines[index], ...history[index] });
  const levels = transactions && {
    strongest: transactions.strongest,
    weakest: transactions.weakest,
    anomalies: transactions.anomalies.map((anomaly) => ({
      name: nameAnomaly(anomaly),
      message: explainAnomaly(history, anomaly),
      operations: anomaly.transactions,
    })),
  };
  const header = { file, model, consistency, form, operations: history.length, warnings };
  const format = (fields: object): string =>
    `${JSON.stringify({ ...header, verdict: verdict.verdict, ...steps, ...fields, ...levels }, null, 2)}\n`;
  if (verdict.verdict === "holds") return format("order" in verdict ? { order: verdict.order } : {});
  if (verdict.verdict === "unknown") return format({ message: verdict.message });
  const { says: message, operations, anomaly } = verdict.contradiction;
  const cause = chosen && likelyCause(history, chosen.model, verdict.contradiction);
  const likely = cause && { message: cause.says, operations: cause.operations.map(toJson) };
  return format({ message, anomaly, contradiction: operations.map(toJson), likelyCause: likely });
}
