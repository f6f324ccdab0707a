import type { AnyValues, TextPiece } from "@fieldbook/lab";
import { escapeText, textElement } from "../../drawing/figures/svg.ts";
import { joinUnitsWithNbsp } from "./answer-html.ts";
import type { ClaimData } from "./claim-data.ts";
import { fillProse } from "./fill-prose.ts";
import type { Pair, SideResult } from "./measure-sides.ts";

/** One side of a claim, as the figure shows it. */
export interface Row {
  readonly label: string;
  readonly values: AnyValues;
  readonly result: SideResult | undefined;
}

/** Fills in a template's placeholders from one side. */
export function fillFromRow(template: string, { parameters, metrics }: ClaimData, row: Row): readonly TextPiece[] {
  const { values, result } = row;
  const counts = result && { violations: result.violations, runs: result.runs };
  return fillProse(template, { parameters, values, metrics, measured: result?.means, counts });
}

export const joinPieces = (pieces: readonly TextPiece[]): string =>
  joinUnitsWithNbsp(pieces.map(({ text }) => text).join(""));

/** Fills in a title or sentence, where `{lost}` is the claim's number and `{control.lost}` is its control's. */
export function fillTitle(data: ClaimData, [claim, control]: Pair<Row>): readonly TextPiece[] {
  return data.view.title
    .split(/(\{control\.[^{}]+\}%?)/)
    .flatMap((part, index) =>
      index % 2 === 0 ? fillFromRow(part, data, claim) : fillFromRow(part.replace("control.", ""), data, control),
    );
}

/** Renders the title. In a sentence, the numbers that come from the runs are highlighted. */
export function renderTitle(data: ClaimData, rows: Pair<Row>): string {
  const pieces = fillTitle(data, rows);
  if (data.view.form !== "sentence") return escapeText(joinPieces(pieces));
  // A number and its unit can be in different pieces, so join the whole sentence first. That keeps its length.
  const sentence = joinPieces(pieces);
  let offset = 0;
  return pieces
    .map((piece) => {
      const text = sentence.slice(offset, offset + piece.text.length);
      offset += text.length;
      return piece.isFigure ? textElement("b", {}, text) : escapeText(text);
    })
    .join("");
}
