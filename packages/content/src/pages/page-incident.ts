import type { TextBlock } from "../extract/text-block.ts";

/** The parts of an edition's incident that a player may see before a game. */
export interface PageIncident {
  /** The page's path in its edition, such as "pages/postmortems/locked-table.md". */
  readonly file: string;
  readonly alert: string;
  readonly briefing: readonly TextBlock[];
  readonly variations: number;
}
