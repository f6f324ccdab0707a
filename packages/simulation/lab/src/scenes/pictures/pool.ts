/** Several servers, one per row. */
export type PoolPicture = BalancerPicture | ShardPicture;

/** A load balancer and each server's requests in flight. It reads attempts, and the mark `broken` of a server's index. */
export interface BalancerPicture {
  readonly kind: "pool";
  readonly shows: "requests";
  readonly servers: number;
  /** The request rate, such as "500/s". */
  readonly load: string;
  /** The number of recent requests that the shares and the error rate are computed from. Default: 500. */
  readonly sample?: number;
}

/**
 * One column for each set of servers that has tenants. It reads the mark `broken` of a server's index, and states whose
 * `of` is a set such as "0,3" and whose value is its number of tenants.
 */
export interface ShardPicture {
  readonly kind: "pool";
  readonly shows: "shards";
  readonly servers: number;
}
