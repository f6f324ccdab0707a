import type { CellPicture } from "./cells.ts";

/**
 * Rows of cells with cursors and brackets. Besides the cell events, it reads the state events `G/cursor` (a position, in
 * cells) and `G/FIRST-LAST` (the label of a bracket under those cells).
 */
export interface LogPicture extends CellPicture {
  readonly kind: "log";
  readonly rows: readonly { readonly label: string; readonly size: number }[];
  /** In px. */
  readonly cellHeight: number;
  /** The space under each row in px. Brackets need 8, or 24 with labels. */
  readonly gap: number;
}
