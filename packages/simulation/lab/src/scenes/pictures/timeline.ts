export interface TimelineLane {
  /** The `of`, `from`, or `to` of its events. */
  readonly id: string;
  readonly label?: string;
  /** Its center, in px from the top. The first 40 px are for the shading's label. */
  readonly y: number;
  /** In px. Default: 22, or 32 for `values`. At 0, the lane has no line. */
  readonly height?: number;
  /** `values` shows states as a row of boxes, `ticks` shows moments as thin lines, and `band` frames other lanes. */
  readonly shape?: "values" | "ticks" | "band";
}

/**
 * Lanes with time running to the right. It reads:
 *
 * - `mark` with `of`: a bar if it has `until`, and otherwise a dot, a tick, or (if its tone is `bad`) a cross.
 * - `mark` without `of`: a shaded period, if `shades` names it.
 * - `state`: a box in a `values` lane, or a number in the tally.
 * - `message`: an arrow, or a thin line if its label is empty.
 *
 * A label can list shorter forms, as in "holds the lock|lock". The first that fits is used, and none if none fits.
 */
export interface TimelinePicture {
  readonly kind: "timeline";
  readonly lanes: readonly TimelineLane[];
  /** The time axis, in px from the top. */
  readonly axis: number;
  /** The labels of shaded periods, by mark name. */
  readonly shades?: Readonly<Record<string, string>>;
  /** One or two states to print under the axis, left and right. Each is 0 until its first event. */
  readonly tally: readonly { readonly of: string; readonly label: string }[];
}
