/**
 * A change that moves from wave to wave over time, and breaks each target after a delay. It reads:
 *
 * - `mark` named `timer`, of `WAVE/N`: a target, from when it gets the change `until` it fails.
 * - `mark` named `pass` or `fail`, of `WAVE`: the check that ends a wave's bake time.
 */
export interface RolloutPicture {
  readonly kind: "rollout";
  /** The number of targets in each wave. */
  readonly waves: readonly number[];
  /** The singular noun for a target, such as "site". */
  readonly target: string;
  /** The legend for a target that has the change and hasn't failed yet. */
  readonly hidden: string;
  /** The legend for a target that has failed. */
  readonly failed: string;
  /** The outcome if every check passes. */
  readonly passed: string;
}
