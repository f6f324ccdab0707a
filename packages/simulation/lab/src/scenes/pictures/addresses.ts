/**
 * Two partitioned servers that assign addresses to phones. One phone arrives on each side per step. It reads `state` of
 * `0/ADDRESS` and `1/ADDRESS`, which means that the server assigned that address.
 */
export interface AddressesPicture {
  readonly kind: "addresses";
  /** The number of addresses, at most 100. */
  readonly pool: number;
  /** The percentage of them that each server may assign. */
  readonly quota: number;
  /** The number of phones on each side, at most 60. */
  readonly phones: number;
}
