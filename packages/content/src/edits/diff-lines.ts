import { diffArrays } from "diff";
import { formatEntry } from "./edition-yaml.ts";
import { splitLines } from "./file-lines.ts";
import type { SourceEdit } from "./plan-edit.ts";

export interface DiffLine {
  readonly kind: "same" | "removed" | "added";
  readonly text: string;
}

const toLines = (text: string): string[] => splitLines(text).map((line) => line.replace(/\n$/, ""));

/** Returns an edit's diff. It has every line of the block, so that a command is never shown in part. */
export function listDiffLines(edit: SourceEdit): readonly DiffLine[] {
  const { before, after } =
    edit.kind === "override" ? { before: "", after: formatEntry(edit.entry) } : (edit.visible ?? edit);
  const lines = diffArrays(toLines(before), toLines(after)).flatMap(({ value, added, removed }) =>
    value.map((text): DiffLine => ({ kind: added ? "added" : removed ? "removed" : "same", text })),
  );
  return lines.slice(0, lines.findLastIndex(({ kind, text }) => kind !== "same" || text !== "") + 1);
}
