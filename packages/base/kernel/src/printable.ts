/** Makes text from users' files and programs safe to print. It can change in any release. */
import { escapeHtml } from "./text.ts";

/** Replaces each character that could end a line, move a terminal's cursor, or reverse the text with a space. */
export const toPrintable = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, " ");

/** Like `toPrintable`, but also collapses and trims whitespace. */
export const toSingleLine = (text: string): string => toPrintable(text).replaceAll(/\s+/g, " ").trim();

/** Escapes text for XML, which can't hold most control characters even as references. Line feeds are preserved. */
export const escapeXml = (text: string): string =>
  escapeHtml(text.replaceAll(/(?!\n)[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, " "));

type XmlAttributes = Readonly<Record<string, string | number>>;

export interface JunitCase {
  readonly classname: string;
  readonly name: string;
  /** A case without a result passed. An element without `text` is empty. */
  readonly result?: {
    readonly element: "failure" | "error" | "skipped";
    readonly attributes: XmlAttributes;
    readonly text?: string;
  };
  readonly output?: string;
}

export interface JunitSuite {
  /** The attributes of the `testsuites` element. */
  readonly root?: XmlAttributes;
  readonly attributes: XmlAttributes;
  readonly cases: readonly JunitCase[];
  readonly output?: string;
}

const formatAttributes = (attributes: XmlAttributes): string =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${escapeXml(String(value))}"`)
    .join("");

const formatElement = (name: string, attributes: XmlAttributes, text: string | undefined): string =>
  `<${name}${formatAttributes(attributes)}${text === undefined ? "/>" : `>${escapeXml(text)}</${name}>`}`;

/** Formats one suite as JUnit XML. A repeated name gets a number, because GitLab only keeps the first case with a name. */
export function formatJunitXml({ root = {}, attributes, cases, output }: JunitSuite): string {
  const counts = new Map<string, number>();
  const lines = cases.map(({ classname, name, result, output: text }) => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    const body = [
      result && formatElement(result.element, result.attributes, result.text),
      text !== undefined ? formatElement("system-out", {}, text) : "",
    ];
    const named = { classname, name: count === 1 ? name : `${name} (${count})` };
    return `    <testcase${formatAttributes(named)}>${body.join("")}</testcase>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites${formatAttributes(root)}>
  <testsuite${formatAttributes(attributes)}>
${lines.join("\n")}
${output === undefined ? "" : `    ${formatElement("system-out", {}, output)}\n`}  </testsuite>
</testsuites>
`;
}
