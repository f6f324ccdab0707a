/**
 * Edits a table as text. A draft has a tab between each pair of cells, including the empty ones, so the tabs say which
 * cell new words are meant for:
 *
 *     Markdown     | api | Ann | |
 *     Draft        api⇥Ann⇥
 *     Applies      api⇥Ann Lee⇥
 *     Rejected     api⇥Ann⇥555-0100
 *     Rejected     api⇥Ann Lee
 */
import type { Span } from "../anchors/sentences.ts";
import { EditError } from "./edit-error.ts";
import { isInside } from "./source-map.ts";
import type { Hunk, SourceChar, SourceMap } from "./source-map.ts";

/** Returns each empty cell's offset in the text, where the cell before it ends. A row can leave out its last cells. */
function listEmptyCells({ extents }: SourceMap, { start, end }: Span): readonly number[] {
  const offsets: number[] = [];
  for (const table of [...extents.keys()].filter((node) => node.type === "table")) {
    for (const row of table.children) {
      let offset = extents.get(row)?.start;
      for (const column of (table.align ?? []).keys()) {
        const cell = row.children[column];
        const extent = cell && extents.get(cell);
        if (extent !== undefined) offset = extent.end;
        else if (offset !== undefined) offsets.push(offset);
      }
    }
  }
  return offsets.filter((offset) => start <= offset && offset <= end);
}

/** Returns a span's text, with a tab between the table cells that have text. */
export const markCells = ({ text, chars }: SourceMap, { start, end }: Span): string =>
  text
    .slice(start, end)
    .replaceAll(" ", (space, index: number) => (chars[start + index]?.isGap === true ? "\t" : space));

/** Like `markCells`, with one more tab for each empty cell. */
export function markAllCells(map: SourceMap, span: Span): string {
  const pieces = markCells(map, span).split("");
  for (const offset of listEmptyCells(map, span).toReversed()) pieces.splice(offset - span.start, 0, "\t");
  return pieces.join("");
}

export const hasEmptyCell = (map: SourceMap, row: Span): boolean => listEmptyCells(map, row).length > 0;

export const createUnclearCellError = (): EditError =>
  new EditError("It isn't clear which table cell gets the new words. Keep every tab, even around an empty cell.");

/**
 * Matches a row's new cells to its draft's by position, and returns the new text of those that aren't empty today.
 *
 * @throws EditError if the number of cells has changed, or an empty cell gets text
 */
export function listEditedCells(map: SourceMap, row: Hunk): readonly string[] {
  const [before, after] = [markAllCells(map, row).split("\t"), row.added.split("\t").map((cell) => cell.trim())];
  if (after.length > before.length) throw createExtraCellError(map, map.chars[row.start]);
  if (after.length < before.length) throw createUnclearCellError();
  if (after.some((cell, index) => cell !== "" && before[index] === ""))
    throw new EditError("A suggestion can't fill in an empty cell.");
  return after.filter((_, index) => before[index] !== "");
}

export const createNewRowError = (): EditError => new EditError("A suggestion can't add a row to a table.");

/** Explains why a row can't have text in more cells than it does. */
function createExtraCellError(map: SourceMap, char: SourceChar | undefined): EditError {
  const row = char?.ancestors.find((node) => node.type === "tableRow");
  const extent = row && map.extents.get(row);
  const fillsCell = extent !== undefined && hasEmptyCell(map, extent);
  return new EditError(`A suggestion can't ${fillsCell ? "fill in an empty cell" : "add a cell to a table"}.`);
}

/**
 * @param neighbor The character that the new text goes next to.
 * @throws EditError if the text is meant for a new row or another cell, but would end up in the neighbor's
 */
export function assertStaysInCell(map: SourceMap, hunk: Hunk, neighbor: SourceChar): void {
  const lastCellTag = map.markdown
    .slice(0, neighbor.start)
    .match(/<\/?t[dh]\b/gi)
    ?.at(-1);
  const isInHtmlCell = lastCellTag?.startsWith("</") === false && isInside(neighbor, "html");
  if (!isInHtmlCell && !isInside(neighbor, "tableCell")) return;
  if (hunk.added.includes("\n")) throw createNewRowError();
  if (hunk.added.includes("\t")) throw createExtraCellError(map, neighbor);
}
