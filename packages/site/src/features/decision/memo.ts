/** A decision as Markdown. The memo's layout follows MADR, a common format for decision records. */
import type { DecisionOption } from "@fieldbook/content/browser";
import type { Values } from "@fieldbook/content/calculators";
import { calculateDecision, describeInputs, fillPlain, fillText, pickAnswer } from "./calculate.ts";
import type { DecisionData } from "./decision-data.ts";
import { getRecordKey, readRecord } from "./entries.ts";
import type { DecisionRecord, Entries } from "./entries.ts";
import { recommend } from "./recommend.ts";

export const escapeMarkdown = (text: string): string => text.replaceAll(/[\\`*_[\]<>|~&]/g, "\\$&");

export const formatTable = ([header = [], ...rows]: readonly (readonly string[])[]): string =>
  [header, header.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");

const formatText = ({ simulated }: DecisionData, text: string, values: Values): string =>
  fillText(escapeMarkdown(text), values, (number, name) => (Object.hasOwn(simulated, name) ? `${number}†` : number));

/** Formats the conclusion and the table of options. A dagger marks each simulated number. */
export function formatOptions(decision: DecisionData, entries: Entries, chosen?: DecisionOption, mark = ""): string {
  const values = calculateDecision(decision, entries);
  const { options, rows, answers } = decision;
  const formatCell = (option: DecisionOption, row: string): string => {
    const { say, note = "" } = pickAnswer(option.cells[row], values);
    return `**${formatText(decision, say, values)}.** ${formatText(decision, note, values)}`.trim();
  };
  const table = formatTable([
    ["", ...options.map((option) => escapeMarkdown(option.name) + (option === chosen ? mark : ""))],
    ...rows.map(({ id, label }) => [
      escapeMarkdown(fillPlain(label, values)),
      ...options.map((option) => formatCell(option, id)),
    ]),
    ["Risk we accept", ...options.map(({ accepts }) => escapeMarkdown(accepts))],
  ]);
  const recommendation = recommend(decision, entries);
  const conclusion =
    recommendation === undefined
      ? formatText(decision, pickAnswer(answers, values).say, values)
      : escapeMarkdown([recommendation.headline, ...recommendation.changes].join(" "));
  return `${conclusion}\n\n${table}`;
}

function formatOutcome(
  decision: DecisionData,
  { option, by, why, revisit }: DecisionRecord,
  values: Values,
  isSigned: boolean,
): string {
  if (option === undefined) return `**Decision needed** from: ${escapeMarkdown(decision.by)}.`;
  return [
    `**${isSigned ? "Decided" : "Proposed"}: ${escapeMarkdown(option.name)}.**\n`,
    `- **Price:** ${formatText(decision, pickAnswer(option.cells["price"], values).say, values)}.`,
    `- **Risk we accept:** ${escapeMarkdown(option.accepts)}`,
    ...(why === "" ? [] : [`- **Reason:** ${escapeMarkdown(why)}`]),
    `- **Owner:** ${escapeMarkdown(by || decision.by)}`,
    `- **Revisit by:** ${revisit}`,
  ].join("\n");
}

function formatBasis(decision: DecisionData, entries: Entries, link: string): string {
  const estimates = describeInputs(decision, decision.inputs, entries);
  const claims = [...new Set(Object.values(decision.simulated).map(({ claim }) => `\`${claim}\``))];
  const answer = entries[getRecordKey(decision.id, "applies-here")] === "yes" ? "Yes." : "Not confirmed.";
  return [
    ...(decision.applies === undefined ? [] : [`- **${escapeMarkdown(decision.applies.ask)}** ${answer}`]),
    ...(estimates === "" ? [] : [`- **Our estimates.** ${escapeMarkdown(estimates)}`]),
    ...(claims.length === 0
      ? []
      : [`- **Simulated (†)** in a model, not measured on our system. Claims: ${claims.join(", ")}.`]),
    `- **Left out.** ${escapeMarkdown(decision.leavesOut)}`,
    `- **Everything else** is arithmetic or the handbook's reasoning. [Check it or change the numbers](${link}). That link contains our estimates.`,
  ].join("\n");
}

interface MemoContext {
  readonly today: string;
  /** A link to the decision with these entries. */
  readonly link: string;
  /** The IDs of the checked items. */
  readonly checked: ReadonlySet<string>;
  /** Whether it's for a team, where a typed name decides nothing. */
  readonly isProposal?: boolean;
}

export function formatMemo(
  decision: DecisionData,
  entries: Entries,
  { today, link, checked, isProposal = false }: MemoContext,
): string {
  const values = calculateDecision(decision, entries);
  const record = readRecord(decision, entries, today);
  const isSigned = !isProposal && record.option !== undefined && record.by !== "";
  const frontMatter = [
    `status: ${isSigned ? "accepted" : "proposed"}`,
    `date: ${record.date}`,
    `owner: ${JSON.stringify(isSigned ? record.by : decision.by)}`,
    `revisit: ${record.revisit}`,
  ];
  const checks = decision.checks.map(
    ({ id, text, evidence = "" }) =>
      `- [${checked.has(id) ? "x" : " "}] ${escapeMarkdown(`${text} Evidence: ${evidence}`)}`,
  );
  const sections = [
    `---\n${frontMatter.join("\n")}\n---`,
    `# ${escapeMarkdown(decision.question)}`,
    formatOutcome(decision, record, values, isSigned),
    "## Options",
    `${escapeMarkdown(decision.intro)} ${formatOptions(decision, entries, record.option, isSigned ? " (chosen)" : " (proposed)")}`,
    "## What this rests on",
    formatBasis(decision, entries, link),
    ...(checks.length === 0 ? [] : ["## Confirmation", checks.join("\n")]),
  ];
  return `${sections.join("\n\n")}\n`;
}
