import { suggestNames } from "@fieldbook/input";
import type { Block, LensBlock } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import type { Override } from "../editions/override.ts";
import { leadersIds } from "../leaders/leaders-blocks.ts";
import { checkLensBox, checkNumbers } from "./lens-box.ts";

const nameBox = (box: LensBlock): string => box.form ?? `box for the ${box.for}`;

function lintBox(box: LensBlock, path: string): void {
  if (box.form === undefined) checkLensBox(box, path);
  else for (const { content } of box.blocks) checkNumbers(content, path);
}

/**
 * Checks that a chapter has a brief, a decision, or a box for each audience, and that they use its own claims.
 *
 * @throws ContentError
 */
export function checkBoxes(
  blocks: readonly Block[],
  claims: ReadonlySet<string>,
  path: string,
  overrides: readonly Override[],
  isEditionPage = false,
): void {
  const boxes = blocks.filter((block) => block.kind === "lens");
  const isHidden = (claim: string): boolean => overrides.some(({ now }) => now?.id === claim);
  for (const box of boxes) {
    const location = { path: box.override?.location.path ?? path, line: box.line };
    if (boxes.find((other) => nameBox(other) === nameBox(box)) !== box) {
      throw new ContentError(location, `The chapter has more than one ${nameBox(box)}.`, "Combine them.");
    }
    if (!isEditionPage && box.override === undefined) lintBox(box, location.path);
    if (box.picture !== undefined && !claims.has(box.picture)) {
      const problem = `The executive's picture comes from the claim "${box.picture}", which isn't on this page.`;
      throw new ContentError(location, problem, suggestNames(box.picture, claims));
    }
    for (const run of [...(box.comparison?.runs ?? []), ...(box.decision?.simulated ?? [])]) {
      if (claims.has(run.claim) || isHidden(run.claim)) continue;
      throw new ContentError(
        run.location,
        `The claim "${run.claim}" isn't on this page.`,
        `${suggestNames(run.claim, claims)} To show it, add ::claim{id="${run.claim}"}.`,
      );
    }
  }
  // An edition can hide a brief, or replace it with a box for one audience.
  const isChanged = Object.values(leadersIds).some((id) => overrides.some(({ now }) => now?.id === id));
  if (isEditionPage || isChanged || boxes.some(({ form }) => form !== undefined)) return;
  const missing = (["manager", "executive"] as const).find((lens) => !boxes.some((box) => box.for === lens));
  if (missing === undefined) return;
  const hint = `Add :::lens{for=${missing}} … :::, or one :::brief for both audiences.`;
  throw new ContentError({ path, line: 1 }, `The chapter has no box for the ${missing}.`, hint);
}
