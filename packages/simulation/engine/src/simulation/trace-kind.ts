/**
 * Trace entry kinds, with the meanings of fields a, b, and c. Endpoints are indexes: nodes first, then clients.
 */
export const TraceKind = {
  /** a: sender, b: receiver, c: message ID. */
  send: 1,
  /** a: sender, b: receiver, c: message ID. */
  deliver: 2,
  /** Same fields as `deliver`. The label gives the reason. */
  drop: 3,
  /** A duplicate is in flight. a: sender, b: receiver, c: the duplicate's message ID. */
  duplicate: 4,
  /** a: node, c: timer ID. */
  timer: 5,
  /** a: node. */
  start: 6,
  crash: 7,
  restart: 8,
  /** A fault starts. a: fault index, b: node or −1. */
  cut: 9,
  /** A fault ends. Same fields as `cut`. */
  heal: 10,
  /** a: client, c: operation index. */
  call: 11,
  return: 12,
  timeout: 13,
  /** A stale reply arrived. a: node or client, c: message ID. */
  stale: 14,
  /** a: node. */
  log: 15,
  mark: 16,
  /** A node's final state. a: node. */
  end: 17,
  /** A disk operation completed. a: node, c: operation ID. */
  disk: 18,
  /** An operator command. a: node. */
  operator: 19,
  /** A property was violated. The label describes the violation. */
  alarm: 20,
  /** The healed core has converged. */
  settled: 21,
} as const;
