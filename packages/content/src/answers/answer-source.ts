import type { RootContent } from "mdast";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isMap, isScalar, parseDocument } from "yaml";
import { setBasedOn } from "../editions/based-on.ts";
import { getAnswerFile } from "../parse/answer-file.ts";
import { untestedBasis } from "../parse/basis.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { readMarkdown } from "../parse/markdown.ts";

/** Returns the line that replaces a "Basis" paragraph or a `::runbook` line, or `undefined` for any other node. */
function formatUntested(node: RootContent): string | undefined {
  if (node.type === "paragraph" && toCanonicalText(node).startsWith("Basis:")) return `**Basis:** ${untestedBasis}`;
  if (node.type !== "leafDirective" || node.name !== "runbook") return undefined;
  // The rehearsal's name gives the steps their layout, and says where to test them.
  const rehearsal = node.attributes?.["rehearsal"];
  return `::runbook[${untestedBasis}]${rehearsal ? `{rehearsal="${rehearsal}"}` : ""}`;
}

/** Removes a front matter key that only the handbook's own files can have. */
function removeKey(source: string, name: "merged" | "formerTitle"): string {
  // The front matter is the file's first YAML document.
  const { contents } = parseDocument(source.slice(0, source.indexOf("\n---") + 1));
  if (!isMap(contents)) return source;
  const entry = contents.items.find(({ key }) => isScalar(key) && key.value === name);
  if (entry === undefined) return source;
  return source.slice(0, entry.key.range[0]) + source.slice(entry.value!.range[2]);
}

/**
 * Returns one of the handbook's answers as the start of an edition's `answers/ID.md`, without what we say we ran.
 *
 * @param pin The answer's pin, for `basedOn`.
 */
export function readAnswerSource(bookDir: string, id: string, pin: string): string {
  let source = readFileSync(join(bookDir, getAnswerFile(id)), "utf8");
  // Going backward keeps the earlier offsets valid.
  for (const node of readMarkdown(source).children.toReversed()) {
    const line = formatUntested(node);
    if (line === undefined) continue;
    const { start, end } = node.position!;
    source = source.slice(0, start.offset) + line + source.slice(end.offset);
  }
  return setBasedOn(removeKey(removeKey(source, "merged"), "formerTitle"), pin);
}
