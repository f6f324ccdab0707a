/** `basedOn`, in an answer's front matter, is the pin of the advice that the file replaced. */
import { parseDocument } from "yaml";
import { isFrontMatter } from "../pages/is-front-matter.ts";

const frontMatter = /^(\uFEFF?---[ \t]*\r?\n)((?:.*\r?\n)*?)(?=---[ \t]*(?:\r?\n|$))/;
/** It's read as text, because YAML would turn a pin such as 0123456789e1 into a number. */
const basedOnLine = /^basedOn:(?:[ \t]*([^\s#]+))?/m;

export const readBasedOn = (markdown: string): string | undefined =>
  basedOnLine.exec(frontMatter.exec(markdown)?.[2] ?? "")?.[1]?.replaceAll(/["']/g, "") || undefined;

/** Returns the Markdown with this pin. Nothing else changes, including its line endings. */
export function setBasedOn(markdown: string, pin: string): string {
  const line = `basedOn: "${pin}"`;
  const newline = markdown.includes("\r\n") ? "\r\n" : "\n";
  const [block = "", opening = "", yaml] = frontMatter.exec(markdown) ?? [];
  if (yaml === undefined || !isFrontMatter(parseDocument(yaml, { logLevel: "silent" })))
    return markdown.replace(/^\uFEFF?/, (mark) => mark + ["---", line, "---", "", ""].join(newline));
  const updated = basedOnLine.test(yaml) ? yaml.replace(basedOnLine, line) : yaml + line + newline;
  return opening + updated + markdown.slice(block.length);
}
