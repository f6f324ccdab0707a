// Groups findings by cause. This only affects how they're shown: each one is accepted, or not, before it's grouped.
import type { Finding } from "../types.ts";
import { covers, isResponse, parseKey } from "./keys.ts";

const countColumns = ({ key }: Finding): number => parseKey(key).items.filter((item) => !isResponse(item)).length;

/** A quick run only has these races, so they lead their groups in a full run too. */
const isWithItself = ({ key }: Finding): boolean => parseKey(key).head.endsWith(" with itself");

/** Puts the widest finding first. The order of the cases plays no part. */
const compare = (a: Finding, b: Finding): number =>
  Number(a.needsReview) - Number(b.needsReview) ||
  Number(b.isStrict ?? false) - Number(a.isStrict ?? false) ||
  Number(isWithItself(b)) - Number(isWithItself(a)) ||
  countColumns(b) - countColumns(a) ||
  (a.key < b.key ? -1 : 1);

function group(findings: readonly Finding[], belongs: (first: Finding, other: Finding) => boolean): Finding[][] {
  const groups: Finding[][] = [];
  for (const finding of findings.toSorted(compare)) {
    const found = groups.find(([first]) => belongs(first!, finding));
    if (found) found.push(finding);
    else groups.push([finding]);
  }
  const position = ([first]: readonly Finding[]): number => findings.indexOf(first!);
  return groups.sort((a, b) => position(a) - position(b));
}

/** One bug leaves more or fewer columns wrong depending on the timing, so it's reported under its widest key. */
export const foldCovered = (findings: readonly Finding[]): Finding[] =>
  group(findings, (whole, part) => covers(whole.key, part.key)).map((parts) => ({
    ...parts[0]!,
    causes: parts.flatMap(({ causes }) => causes),
  }));

/** Whether the same call leads to both findings, and they're about some of the same data. */
function shareCause(first: Finding, other: Finding): boolean {
  const [one, two] = [parseKey(first.key), parseKey(other.key)];
  const sites = new Set(first.causes.flatMap(({ site }) => site ?? []));
  const isSameDamage =
    two.items.some((item) => one.items.includes(item) || isResponse(item)) ||
    (first.check === other.check && one.items.length === 0);
  return isSameDamage && other.causes.some(({ site }) => site !== undefined && sites.has(site));
}

export const groupByCause = (findings: readonly Finding[]): Finding[][] => group(foldCovered(findings), shareCause);
