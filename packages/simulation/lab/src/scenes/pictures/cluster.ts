/**
 * A row of nodes, above a trail of client operations. Each operation is a row that shows what it found or stored on each
 * node. It reads:
 *
 * - `state` of `NODE` or `NODE/role`: the node's value, and the line under its name.
 * - `message`: a dot between two nodes, or a tag if it has a label.
 * - `mark` named `partition`: cuts off the nodes up to and including `of`.
 * - `mark` named `operation`: a row, with `of` as its ID. `until` is when it returns.
 * - `state` of `ROW/NODE` or `ROW/result`: a cell in that row, and its outcome.
 *
 * With `entries`, it shows each node's log and reads instead of the rows, and also reads:
 *
 * - `state` of `NODE/term`, `NODE/log` (its last index), and `NODE/log/INDEX` (an entry).
 * - `mark` named `read`, of a node: a read that waits `until` its result, which is its label.
 */
export interface ClusterPicture {
  readonly kind: "cluster";
  readonly nodes: readonly { readonly id: string; readonly label: string }[];
  /** The number of rows. They show the first operations that start during the step. */
  readonly rows: number;
  /** The number of log entries to show, from just before the partition. */
  readonly entries?: number;
  /** The heading above the rows or reads. */
  readonly trail: string;
  /** One or two states to print at the bottom, left and right. Each is hidden until its first event. */
  readonly tally: readonly { readonly of: string; readonly label: string }[];
}
