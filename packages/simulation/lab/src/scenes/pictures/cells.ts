import type { Tone } from "../recording.ts";

/** The look of a cell in one state. */
export interface CellState {
  readonly tone: Tone;
  /** The name in the legend, next to a live count. Default: not in the legend. */
  readonly label?: string;
}

/**
 * The parts that grids and logs share. Both read these state events, where G is a group's or row's index and N a cell's:
 * `G/N` (a key of `states`), `G/N/text` (the cell's text), `G` (the group's status), and `note` (a line of commentary).
 */
export interface CellPicture {
  /** Cells start in the first state. */
  readonly states: Readonly<Record<string, CellState>>;
  /** Says what one cell is. */
  readonly heading: string;
  /** The two facts that conflict. They appear from the still frame on. */
  readonly contrast?: readonly [string, string];
}
