/**
 * Servers before and after some are added, with a line for each key's trip between the two rows. It reads:
 *
 * - `state` of `SERVER/N/text`: the server of that server's Nth key. The first event places the key, and the second moves it.
 * - `state` of `note`: how the latest key's server was chosen.
 */
export interface MovesPicture {
  readonly kind: "moves";
  /** The number of servers before any are added. */
  readonly servers: number;
  /** Default: 1. */
  readonly added?: number;
  /** The rule that picks a key's server, such as "hash mod N". */
  readonly rule: string;
}
