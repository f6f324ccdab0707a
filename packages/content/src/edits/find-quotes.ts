import type { Span } from "../anchors/sentences.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";

/** Returns each place where a text has a quote, wherever its lines are wrapped. */
export function findQuotes(text: string, quote: string): readonly Span[] {
  const unwrap = (value: string): string => value.replaceAll(/\s/g, " ");
  const [haystack, needle] = [unwrap(text), unwrap(quote.normalize("NFC").trim())];
  if (needle === "") return [];
  const spans: Span[] = [];
  for (let start = haystack.indexOf(needle); start >= 0; start = haystack.indexOf(needle, start + 1))
    spans.push({ start, end: start + needle.length });
  return spans;
}

/**
 * Returns the only match for a quote.
 *
 * @throws ContentError if there isn't exactly one
 */
export function requireOneMatch<Match extends SourceLocation>(
  matches: readonly Match[],
  quote: string,
  path: string,
): Match {
  const [match, second] = matches;
  const excerpt = quote.length > 60 ? `${quote.slice(0, 57)}…` : quote;
  if (match === undefined) {
    const hint = "The sentence has changed or spans several blocks. Edit the chapter by hand.";
    throw new ContentError({ path, line: 1 }, `The chapter doesn't contain "${excerpt}".`, hint);
  }
  if (second === undefined) return match;
  const problem = `The chapter contains "${excerpt}" ${matches.length} times.`;
  throw new ContentError(match, problem, "Edit the right occurrence by hand.");
}
