import { diffArrays } from "diff";

/** A run of unchanged, removed, or added text. */
export interface DiffPart {
  readonly kind: "same" | "removed" | "added";
  readonly text: string;
}

/**
 * A diff takes time in proportion to the number of tokens times the number of edits, and anyone who can comment
 * chooses both. Past either limit, the differing middle is shown as one replacement. Replacing a word is two edits.
 */
const maxEdits = 1_000;
const maxComparisons = 10_000_000;

const tokenize = (text: string): readonly string[] => text.match(/\s+|[\p{L}\p{N}]+|[^\s\p{L}\p{N}]/gu) ?? [];

/** Collects diff parts, merging adjacent parts of the same kind. */
class Parts {
  readonly parts: { kind: DiffPart["kind"]; text: string }[] = [];

  add(kind: DiffPart["kind"], text: string): void {
    const last = this.parts.at(-1);
    if (text === "") return;
    if (last?.kind === kind) last.text += text;
    else this.parts.push({ kind, text });
  }
}

function diffMiddle(before: string[], after: string[], parts: Parts): void {
  const maxEditLength = Math.min(maxEdits, maxComparisons / (before.length + after.length));
  const changes = diffArrays(before, after, { maxEditLength });
  if (changes === undefined) {
    parts.add("removed", before.join(""));
    parts.add("added", after.join(""));
    return;
  }
  for (const { added, removed, value } of changes)
    parts.add(added ? "added" : removed ? "removed" : "same", value.join(""));
}

/** Merges changes separated only by whitespace, so a rewritten sentence isn't interleaved with the old one. */
function joinChanges(parts: readonly DiffPart[]): readonly DiffPart[] {
  const joined = new Parts();
  let removed = "";
  let added = "";
  for (const [index, { kind, text }] of parts.entries()) {
    const isBetween = kind === "same" && text.trim() === "" && removed + added !== "" && index < parts.length - 1;
    if (kind === "removed" || isBetween) removed += text;
    if (kind === "added" || isBetween) added += text;
    if (kind !== "same" || isBetween) continue;
    joined.add("removed", removed);
    joined.add("added", added);
    joined.add("same", text);
    [removed, added] = ["", ""];
  }
  joined.add("removed", removed);
  joined.add("added", added);
  return joined.parts;
}

/** Returns the lengths of the common prefix and the non-overlapping common suffix. */
export function measureCommonEnds(
  before: readonly string[],
  after: readonly string[],
): { readonly head: number; readonly tail: number } {
  let head = 0;
  while (head < before.length && head < after.length && before[head] === after[head]) head += 1;
  let tail = 0;
  const maxTail = Math.min(before.length, after.length) - head;
  while (tail < maxTail && before[before.length - 1 - tail] === after[after.length - 1 - tail]) tail += 1;
  return { head, tail };
}

/**
 * Computes a word-level diff from the longest common subsequence of words, whitespace, and punctuation. The "same" and
 * "removed" parts make up the old text, and the "same" and "added" parts make up the new text.
 */
export function diffWords(oldText: string, newText: string): readonly DiffPart[] {
  const before = tokenize(oldText);
  const after = tokenize(newText);
  const { head, tail } = measureCommonEnds(before, after);
  const parts = new Parts();
  parts.add("same", before.slice(0, head).join(""));
  diffMiddle(before.slice(head, before.length - tail), after.slice(head, after.length - tail), parts);
  parts.add("same", before.slice(before.length - tail).join(""));
  return joinChanges(parts.parts);
}
