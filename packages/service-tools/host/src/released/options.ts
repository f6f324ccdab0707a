import type { System } from "@fieldbook/engine";
import { runNode as runCurrentNode } from "../live/run-node.ts";
import type { NodeOptions, NodeStreams } from "../live/run-node.ts";

interface ReleasedNodeOptions extends Omit<NodeOptions, "dir"> {
  /** @deprecated Use `dir`. */
  readonly folder: string | undefined;
}

/** Runs one of a system's nodes as a real program, until its input ends. */
export const runNode = (
  system: System,
  streams: NodeStreams,
  options: NodeOptions | ReleasedNodeOptions,
): Promise<void> =>
  runCurrentNode(system, streams, "folder" in options ? { ...options, dir: options.folder } : options);
