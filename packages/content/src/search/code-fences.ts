/** A run of whole lines: either one fenced code block, or the prose between two. */
interface Span {
  readonly markdown: string;
  /** The lines between the fences. Absent for prose. */
  readonly code?: string;
}

/** A fence can follow the marks of the lists and quotes that it's in. */
const fenceLines = /(?<=^|\n)((?:[ \t>]|[-*+] |\d+[.)] )*)(`{3,}(?![^\n]*`)|~{3,})([^\n]*)\n?/g;

/** Separates code from prose, so that code is never read as a heading or an annotation. No text is dropped. */
export function splitAtFences(markdown: string): readonly Span[] {
  if (!markdown.includes("```") && !markdown.includes("~~~")) return [{ markdown }];
  const spans: Span[] = [];
  let start = 0;
  let open: { marks: string; quotes: string; codeStart: number } | undefined;
  for (const { 0: line, 1: prefix = "", 2: marks = "", 3: info = "", index } of markdown.matchAll(fenceLines)) {
    const end = index + line.length;
    if (open === undefined) {
      spans.push({ markdown: markdown.slice(start, index) });
      start = index;
      open = { marks, quotes: prefix.replaceAll(/[^>]/g, ""), codeStart: end };
    } else if (marks.startsWith(open.marks) && (prefix + info).replaceAll(/\s/g, "") === open.quotes) {
      const lines = markdown.slice(open.codeStart, index);
      const code =
        open.quotes === "" ? lines : lines.replaceAll(new RegExp(`^(?: *> ?){${open.quotes.length}}`, "gm"), "");
      spans.push({ markdown: markdown.slice(start, end), code });
      start = end;
      open = undefined;
    }
  }
  return [...spans, { markdown: markdown.slice(start), ...(open && { code: markdown.slice(open.codeStart) }) }];
}

export const removeCodeBlocks = (markdown: string): string =>
  splitAtFences(markdown)
    .map((span) => (span.code === undefined ? span.markdown : "\n"))
    .join("");
