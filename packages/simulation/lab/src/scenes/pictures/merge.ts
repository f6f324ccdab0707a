/**
 * A replica that missed a delete, its first peer's list, and all the other replicas. It reads:
 *
 * - `state` of `0/0` (the returning replica) or `1/N` (the others): `present`, `deleted`, or `unknown`.
 * - `message`: a sync that changed its receiver, at time `at`.
 */
export interface MergePicture {
  readonly kind: "merge";
  /** The name of the deleted entry. */
  readonly entry: string;
  /** The labels of the returning replica, its peer, and the rest. */
  readonly names: readonly [string, string, string];
  /** The days from the delete until the replica returns. */
  readonly away: number;
  /** The days from the delete until its tombstones expire. */
  readonly kept: number;
}
