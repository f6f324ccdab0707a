const maxChars = 120;

/** Names one of an edition's incidents for a player, by its alert's first sentence. Its page's title may be the cause. */
export function formatAlertTitle(alert: string): string {
  const line = alert.trim().replaceAll(/\s+/g, " ");
  // The period of an abbreviation, as in "approx. 40%", has no capital after it.
  const chars = Array.from(/^.*?(?=\. \p{Lu}|\.$)/u.exec(line)?.[0] || line);
  return chars.length <= maxChars ? chars.join("") : `${chars.slice(0, maxChars).join("").trimEnd()}…`;
}
