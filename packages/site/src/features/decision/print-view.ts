/** The text that replaces a decision's form on paper. */
import { escapeHtml } from "@fieldbook/kernel/internal";
import { describeInputs, readInputs } from "./calculate.ts";
import type { DecisionData } from "./decision-data.ts";
import { readRecord } from "./entries.ts";
import type { DecisionRecord, Entries } from "./entries.ts";
import { recommend } from "./recommend.ts";

const renderLine = (label: string, text: string): string =>
  text === "" ? "" : `<p><b>${escapeHtml(label)}</b> ${escapeHtml(text)}</p>`;

function renderChoice({ option, by, date, revisit, why, lapsed }: DecisionRecord): string {
  if (option === undefined) return "";
  const signature = by === "" ? (lapsed ?? "Not signed.") : `Signed by ${by} on ${date}. Revisit by ${revisit}.`;
  return renderLine(`Chosen: ${option.name}.`, signature) + renderLine("Reason:", why);
}

/** Renders the choice, what would change the result, the numbers behind it, and what they leave out. */
export function renderPrintedBasis(decision: DecisionData, entries: Entries, today: string): string {
  const { values, errors } = readInputs(decision, entries);
  const given = decision.inputs.filter(({ name }) => Number.isFinite(values[name]));
  return [
    renderChoice(readRecord(decision, entries, today)),
    renderLine("What would change the result:", recommend(decision, entries)?.changes.join(" ") ?? ""),
    renderLine("Our numbers:", describeInputs(decision, given, entries)),
    renderLine("Numbers that weren’t used:", [...errors.values()].join(" ")),
    renderLine("Left out:", decision.leavesOut),
  ].join("");
}
