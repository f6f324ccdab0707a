import { asData } from "../input/yaml-documents.ts";

const rangeKey = "fieldbook:range";

/** Finds the end of the JSON list that opens at `start`, and counts its line breaks. Undefined if it never closes. */
function scanList(text: string, start: number): { readonly end: number; readonly lineBreaks: number } | undefined {
  let depth = 0;
  let lineBreaks = 0;
  let isInString = false;
  for (let index = start; index < text.length; index += 1) {
    const char = text[index];
    if (char === "\n") lineBreaks += 1;
    else if (char === '"') isInString = !isInString;
    else if (isInString) index += char === "\\" ? 1 : 0;
    else if (char === "[") depth += 1;
    else if (char === "]") {
      depth -= 1;
      if (depth === 0) return { end: index + 1, lineBreaks };
    }
  }
  return undefined;
}

/**
 * Replaces each list of samples in a JSON export with its position, and keeps the line numbers. Parsed samples take
 * several times the memory of their text, so a large export only fits if it's parsed one series at a time.
 */
export function deferSampleLists(text: string): string {
  const listStart = /"(?:values|timestamps)"\s*:\s*(?=\[)/g;
  const parts: string[] = [];
  let copied = 0;
  while (listStart.test(text)) {
    const start = listStart.lastIndex;
    const list = scanList(text, start);
    if (list === undefined) break;
    parts.push(text.slice(copied, start), `{"${rangeKey}":[${start},${list.end}]}`, "\n".repeat(list.lineBreaks));
    copied = list.end;
    listStart.lastIndex = list.end;
  }
  return [...parts, text.slice(copied)].join("");
}

/** Returns the position of a list that `deferSampleLists` replaced, or undefined for any other value. */
export function findDeferredRange(value: unknown): readonly [start: number, end: number] | undefined {
  const range = asData(value)[rangeKey];
  return Array.isArray(range) ? [Number(range[0]), Number(range[1])] : undefined;
}
