import type { CellPicture } from "./cells.ts";

export type { CellPicture } from "./cells.ts";

/**
 * Many things that change state, in labeled groups, above a trail over time. Besides the cell events, it reads:
 * - `pass` and `fail` marks of a group, which are checks on its trail
 * - marks with `until` and `label`, which shade the trail
 * - messages between cells, which are arrows
 */
export interface GridPicture extends CellPicture {
  readonly kind: "grid";
  /** A group without a size has as many cells as the events mention. */
  readonly groups: readonly { readonly label: string; readonly size?: number }[];
  /** The trail shows each group's cells, all cells together, or each group's status. */
  readonly trail: "groups" | "all" | "status";
  /** The trail’s heading. If it’s empty, there’s no trail. */
  readonly trailLabel: string;
}
