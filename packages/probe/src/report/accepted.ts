// Matches the lines of the accepted-findings file with findings.
import type { Finding } from "../types.ts";
import { covers, isResponse, parseKey } from "./keys.ts";

const isAboutResponses = ({ key }: Finding): boolean => parseKey(key).items.some(isResponse);

/** Whether 0.5.0 reported one finding as part of another. It put a race under the key with the most tables. */
function wasPartOf(part: Finding, whole: Finding): boolean {
  // A wrong response has the old key of every overlap that it occurs in, whatever data went wrong there.
  if (isAboutResponses(whole) && !isAboutResponses(part)) return false;
  const [key = "", other = ""] = [part.formerKeys[0], whole.formerKeys[0]];
  const [narrow, wide] = [parseKey(key), parseKey(other)];
  const isInside = narrow.items.every((table) => table === "responses" || wide.items.includes(table));
  return (
    key === other ||
    (key.startsWith("race ") && narrow.head === wide.head && isInside && (part.needsReview || !whole.needsReview))
  );
}

export const isNamedBy = (line: string, { key, aliases = [] }: Finding): boolean =>
  [key, ...aliases].some((spelling) => covers(line, spelling));

/** Lists the findings that a line accepts, as a current key or as an earlier release's. */
export function listMatches(line: string, findings: readonly Finding[]): Finding[] {
  const former = findings.filter(({ formerKeys }) => formerKeys.includes(line));
  return findings.filter((finding) => isNamedBy(line, finding) || former.some((whole) => wasPartOf(finding, whole)));
}
