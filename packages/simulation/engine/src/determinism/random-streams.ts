import { hashText } from "@fieldbook/kernel";

/**
 * Keyed random streams. Each kind of decision has its own stream, so no two decisions share a value. The comments give
 * the key within each stream.
 */
export const streams = {
  /** (link, k-th message of the link) */
  loss: 1,
  latency: 2,
  duplicate: 3,
  duplicateLatency: 4,
  reorder: 5,
  reorderDelay: 6,
  /** (episode, part) */
  partition: 10,
  crash: 11,
  /** (node, part) */
  clock: 12,
  /** (client, k-th operation, part) */
  workload: 20,
  /** (fault, link, k-th message of the link) */
  linkFault: 30,
  linkFaultTime: 31,
  /** (node, crash, part) */
  disk: 40,
  /** (part, episode), plus the values for schedule search */
  swarm: 50,
  swarmEpisode: 51,
  priority: 60,
  /** (run of the search, part) */
  feedback: 61,
  /** (part, fault) */
  targeted: 62,
  /** (fault) */
  strength: 3_001,
} as const;

/** Returns the stream for a node's labeled random call. These streams don't overlap with the engine's. */
export const toNodeStream = (label: string): number => hashText(label) | 0x4000_0000;
