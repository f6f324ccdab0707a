import { services } from "../services/services.ts";

/** Quotes and parentheses hold a program's own text and message fields, which already use its names. */
const quotedOrNode = /“[^”]*”|\([^()]*\)|\bn(\d+)\b/g;

/**
 * Returns a function that replaces the engine's node names with the test's. The engine always counts from "n1" and
 * numbers the services after the nodes.
 *
 * @param pattern Captures a node's number in its first group. Matches without that group are left unchanged.
 */
export function createNodeRenamer(names: readonly string[], pattern = quotedOrNode): (text: string) => string {
  const all = [...names, ...services.map(({ name }) => name)];
  return (text) =>
    text
      .replace(pattern, (match: string, node?: string) =>
        node === undefined ? match : (all[Number(node) - 1] ?? match),
      )
      .replaceAll("\u{E000}", "");
}
