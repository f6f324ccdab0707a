/** Limits the depth of a user's YAML, because the parser and everything that reads its result are recursive. */
import { isCollection, visit } from "yaml";
import type { Document } from "yaml";

const maxDepth = 200;

/** Returns the offset of the first map or list that's over the limit. */
function findDeepCollection(document: Document): number | undefined {
  let offset: number | undefined;
  visit(document, {
    Collection(_, node, ancestors) {
      if (ancestors.length < maxDepth || ancestors.filter(isCollection).length < maxDepth) return undefined;
      offset = node.range?.[0] ?? 0;
      return visit.BREAK;
    },
  });
  return offset;
}

/**
 * Runs a YAML parser, and rejects the text if it's nested too deeply.
 *
 * @param reject Throws the caller's error. It gets the offset in the text, or 0 if the parser overflowed its stack.
 */
export function parseWithinDepth<Parsed extends Document | readonly Document[]>(
  parse: () => Parsed,
  reject: (offset: number, problem: string, hint: string) => never,
): Parsed {
  const rejectAt = (offset: number): never =>
    reject(offset, `The YAML is nested too deeply: the limit is ${maxDepth} levels.`, "Use fewer levels.");
  let parsed: Parsed;
  try {
    parsed = parse();
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return rejectAt(0);
  }
  for (const document of [parsed].flat() as readonly Document[]) {
    const offset = findDeepCollection(document);
    if (offset !== undefined) rejectAt(offset);
  }
  return parsed;
}
