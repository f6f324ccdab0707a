import type { Envelope, Position, Row } from "@fieldbook/book/puzzles";

/** Heights, in px. */
const heights = { arrow: 26, note: 21, other: 25, bandTitle: 22, held: 48 };

/** The diagram's geometry. It has one label per row, so no puzzle needs its own coordinates. */
export interface Layout {
  readonly isPlayable: boolean;
  readonly width: number;
  readonly height: number;
  readonly laneWidth: number;
  readonly fontSize: number;
  /** The y of each row's arrowhead or label. */
  readonly rowYs: readonly number[];
  /** Where the history ends and the held messages begin. */
  readonly nowY: number;
  readonly held: readonly { readonly message: Envelope; readonly y: number }[];
  readonly getX: (node: string) => number;
}

const getHeight = (row: Row): number =>
  "message" in row ? heights.arrow + (row.note ? heights.note : 0) : heights.other;

export function layOut({ rules, rows, held, previous }: Position, width: number, isPlayable: boolean): Layout {
  const lanes = Object.keys(rules.cast.lanes);
  const laneWidth = width / lanes.length;
  const rowYs: number[] = [];
  let top = 6;
  for (const row of rows) {
    rowYs.push(top + ("message" in row ? heights.arrow - 3 : 15));
    top += getHeight(row);
  }
  // A finished game still shows the messages that the reader held back, because they're often the reason for the result.
  const shown = isPlayable ? held : held.filter((message) => previous?.held.includes(message));
  const [firstHeld, step] = isPlayable ? [top + 10 + heights.bandTitle, heights.held] : [top + 8, heights.other];
  const height = firstHeld + step * shown.length + 4;
  return {
    isPlayable,
    width,
    height,
    laneWidth,
    fontSize: width < 420 ? 12.5 : 14,
    rowYs,
    nowY: isPlayable ? top + 10 : height,
    held: shown.map((message, index) => ({ message, y: firstHeld + step * (index + 0.5) })),
    getX: (node) => Math.round(laneWidth * (lanes.indexOf(node) + 0.5)),
  };
}
