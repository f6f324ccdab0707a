/** A claim's statement, assumptions, and results, for its evidence page and for print. */
import { valueText } from "@fieldbook/lab";
import type { Claim, Evidence } from "@fieldbook/lab";
import { element, textElement } from "../../drawing/figures/svg.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import type { ClaimData } from "./claim-data.ts";
import { fillFromRow, joinPieces } from "./claim-text.ts";
import { buildRows } from "./comparison.ts";
import { formatResult } from "./proof-text.ts";

/** Names the property first, because a claim that something goes wrong is confirmed by runs that violate it. */
function describeCheck(data: ClaimData, evidence: Evidence, isConfirmed: boolean): string {
  const { subject, sides, results = [undefined, undefined] } = data;
  const outcomes = buildRows(data, "claim", sides.claim, results).map((row, index) => {
    const side = index === 0 ? evidence.sides.claim : evidence.sides.control;
    return `${joinPieces(fillFromRow(row.label, data, row))}: ${formatResult(side)}.`;
  });
  return [
    ...(subject.kind === "property" ? [uiText.figure.testedRule(subject.description)] : []),
    ...outcomes,
    isConfirmed ? uiText.figure.asPredicted : uiText.figure.notAsPredicted,
  ].join(" ");
}

const renderEntry = (label: string, text: string, attributes = {}): string =>
  element("p", attributes, `${textElement("strong", {}, label)} ${textElement("span", {}, text)}`);

export function renderAssumptions(
  claim: Claim,
  data: ClaimData,
  evidence: Evidence | undefined,
  isConfirmed: boolean,
): string {
  const { control, leavesOut, breaksWhen, experiment } = claim;
  const seed = uiText.figureSeed(String(data.seed));
  const entries = [
    renderEntry(`${uiText.claim}:`, claim.description),
    renderEntry(uiText.control, control.description),
    evidence === undefined ? "" : renderEntry(uiText.checked, `${describeCheck(data, evidence, isConfirmed)} ${seed}`),
    renderEntry(uiText.theModel, experiment.summary),
    renderEntry(uiText.leavesOut, [leavesOut, experiment.leavesOut].filter(Boolean).join(" ")),
    // A printed book keeps this one next to the claim and moves the rest to an appendix.
    renderEntry(uiText.breaksWhen, breaksWhen, { class: "claim-companion" }),
  ];
  return element("div", { class: "claim-limits" }, entries.join(""));
}

export function renderParameters(data: ClaimData): string {
  const rows = Object.entries(data.parameters).map(([name, spec]) => {
    const claimed = valueText(spec, data.sides.claim[name]!);
    const other = valueText(spec, data.sides.control[name]!);
    const value = claimed === other ? claimed : `${claimed} (${uiText.controlValue(other)})`;
    // The space separates the two in plain text, such as search excerpts and copied text.
    return element("div", {}, `${textElement("dt", {}, spec.label)} ${textElement("dd", {}, value)}`);
  });
  return element("div", { class: "claim-parameters" }, element("dl", {}, rows.join("\n")));
}
