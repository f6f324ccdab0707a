/**
 * A model server's queue and batch slots, above a history of the slots that reports hold. It reads:
 *
 * - `mark` named `chat` or `report`, of `chat-SLOT` or `report-SLOT`: a response that's being generated.
 * - `mark` named `queued`, of `chat` or `report`: a request that's waiting for a slot.
 * - `mark` named `timeout`: a chat that gave up.
 */
export interface BatchPicture {
  readonly kind: "batch";
  readonly slots: number;
  /** The number of slots that reports may use. */
  readonly cap: number;
  /** The tokens that a slot generates per unit of time. */
  readonly tokenRate: number;
}
