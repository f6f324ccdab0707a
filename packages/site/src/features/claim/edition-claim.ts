import { completeValues } from "@fieldbook/lab";
import type { Claim, Evidence, ParameterValue } from "@fieldbook/lab";
import { element, escapeText, textElement } from "../../drawing/figures/svg.ts";

/** A claim with an edition's numbers. */
export interface EditionClaimData {
  readonly claim: Claim;
  readonly override: { readonly edition: string; readonly why: string };
  readonly evidence: Evidence;
  readonly handbook: Evidence | undefined;
  readonly standing: "holds" | "does not hold" | "no difference" | "not run again";
}

const verdicts = {
  holds: "it holds",
  "does not hold": "it doesn't hold",
  "no difference": "it holds with and without the mechanism, so the mechanism makes no difference here",
  "not run again": "it hasn't been verified since the handbook or its engine changed. Previous result",
} as const;

/** Lists the parameters that an edition changes on either side, such as "devices 40,000 (the handbook has 10,000)". */
export function listChangedParameters({
  claim,
  handbook,
}: Pick<EditionClaimData, "claim" | "handbook">): readonly string[] {
  if (handbook === undefined) return [];
  const listChanges = (side: keyof Evidence["sides"]): readonly string[] => {
    const editionValues = completeValues(claim, side === "claim" ? claim : claim.control);
    const handbookValues = handbook.sides[side].parameters;
    return Object.entries(claim.experiment.parameters).flatMap(([name, spec]) => {
      const value = editionValues[name];
      const base = handbookValues[name];
      if (value === undefined || base === undefined || value === base) return [];
      const unit = "unit" in spec && spec.unit !== "" ? ` ${spec.unit}` : "";
      return [`${spec.label} ${formatValue(value)}${unit} (the handbook has ${formatValue(base)}${unit})`];
    });
  };
  const claimChanges = listChanges("claim");
  const controlChanges = listChanges("control").filter((item) => !claimChanges.includes(item));
  return [...claimChanges, ...controlChanges.map((item) => `in the control ${item}`)];
}

const formatValue = (value: ParameterValue): string =>
  typeof value === "boolean" ? (value ? "on" : "off") : String(value);

/** Describes the edition's result, the reason for its numbers, and the handbook's result. */
export function describeEditionClaim(result: EditionClaimData): readonly [verdict: string, details: string] {
  const { override, evidence, handbook, standing } = result;
  const verdict = `With the numbers from ${override.edition}, ${verdicts[standing]}`;
  const numbers = listChangedParameters(result).join("; ");
  const base =
    handbook === undefined
      ? "With the handbook’s own numbers, it isn't verified with this engine."
      : `With the handbook’s own numbers, it's verified (${handbook.date}).`;
  const details = [
    `${evidence.sides.claim.message}.`,
    ...(numbers === "" ? [] : [`Our numbers: ${numbers}.`]),
    override.why,
    base,
  ];
  return [verdict, details.join(" ")];
}

export function renderEditionClaim(result: EditionClaimData): string {
  const [verdict, details] = describeEditionClaim(result);
  const attributes = { class: `claim-edition-result ${result.standing.replaceAll(" ", "-")}` };
  return element("p", attributes, `${textElement("strong", {}, verdict)}: ${escapeText(details)}`);
}
