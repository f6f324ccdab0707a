/**
 * Wraps a paragraph at `width` characters, keeping each number with its unit.
 *
 * @param first The prefix for the first line. Later lines are indented to match.
 */
export function wrapText(text: string, width: number, first = ""): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(/ (?!(?:%|ms|s)(?!\w))/)) {
    const line = lines.at(-1);
    if (line !== undefined && first.length + line.length + word.length < width) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return lines.map((line, index) => (index === 0 ? first : " ".repeat(first.length)) + line);
}
