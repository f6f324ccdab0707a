import { suggestNames } from "@fieldbook/input";
import sax from "sax";
import { ContentError } from "../content-error.ts";

/** An element of a figure. Its name, attributes, and classes are all allowlisted. */
export interface Shape {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly classes: readonly string[];
  readonly children: (Shape | string)[];
}

/** The color classes, which any element can have. */
export const tones = ["ok", "retry", "bad"] as const;

const textStyles = ["heading", "bold", "muted", "small", "mono", "center", "end"];
const classNames = [...tones, ...textStyles, "solid", "gone", "zone", "dashed", "rule", "arrow"];

const shapes = ["g", "text", "rect", "circle", "path"];

/** The allowed elements. None of these attributes can hold a script, a style, or a URL. */
const elements = new Map<string, { readonly attributes: readonly string[]; readonly children: readonly string[] }>([
  ["svg", { attributes: ["xmlns", "viewBox"], children: shapes }],
  ["g", { attributes: ["class", "transform"], children: shapes }],
  ["text", { attributes: ["class", "transform", "x", "y", "dx", "dy"], children: ["tspan"] }],
  ["tspan", { attributes: ["class", "x", "y", "dx", "dy"], children: ["tspan"] }],
  ["rect", { attributes: ["class", "transform", "x", "y", "width", "height", "rx", "ry"], children: [] }],
  ["circle", { attributes: ["class", "transform", "cx", "cy", "r"], children: [] }],
  ["path", { attributes: ["class", "transform", "d"], children: [] }],
]);

const formats: Readonly<Record<string, readonly [pattern: RegExp, example: string]>> = {
  xmlns: [/^http:\/\/www\.w3\.org\/2000\/svg$/u, "http://www.w3.org/2000/svg"],
  viewBox: [/^0 0 [1-9]\d{0,3} [1-9]\d{0,3}$/u, "0 0 360 200"],
  transform: [/^(?:(?:translate|rotate|scale|matrix)\([-+\d.e,\s]+\)[,\s]*)+$/u, "translate(8 16)"],
  d: [/^[-+\d.e,\smlhvcsqtaz]+$/iu, "M8 16H120"],
};
const length = [/^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?(?:em)?$/u, "16"] as const;

const maxDepth = 16;

type Reject = (problem: string, hint: string) => never;

/**
 * Parses an SVG file. Anything outside the allowlist is an error, so the result is safe to put in a page.
 *
 * @param path The path for error messages.
 * @throws ContentError
 */
export function parseFigure(svg: string, path: string): Shape {
  const parser = sax.parser(true, { position: true });
  const reject: Reject = (problem, hint) => {
    throw new ContentError({ path, line: parser.line + 1 }, problem, hint);
  };
  const roots: Shape[] = [];
  const open: Shape[] = [];
  const rejectMarkup = (): never => reject("A figure can't have a DOCTYPE, entities, or CDATA.", "Remove it.");
  const handlers: Partial<sax.SAXParser> = {
    onerror: ({ message }) => reject(`Invalid XML: ${message.split("\n")[0]}.`, "Fix the markup."),
    ondoctype: rejectMarkup,
    onsgmldeclaration: rejectMarkup,
    onopencdata: rejectMarkup,
    onopentag: ({ name, attributes }) => {
      const parent = open.at(-1);
      if (parent === undefined && (name !== "svg" || roots.length > 0)) {
        reject("A figure is a single <svg> element.", `Move <${name}> inside it.`);
      }
      if (parent !== undefined) assertChildAllowed(parent, name, reject);
      if (open.length >= maxDepth) reject(`Elements are nested over ${maxDepth} deep.`, "Flatten the groups.");
      const shape = readShape(name, attributes as Record<string, string>, reject);
      (parent?.children ?? roots).push(shape);
      open.push(shape);
    },
    onclosetag: () => void open.pop(),
    ontext: (text) => {
      const parent = open.at(-1);
      if (parent?.name === "text" || parent?.name === "tspan") parent.children.push(text);
      else if (text.trim() !== "") reject("This text wouldn't be drawn.", "Put it in a <text> element.");
    },
  };
  Object.assign(parser, handlers).write(svg).close();
  const [root] = roots;
  if (root?.attributes["viewBox"] !== undefined) return root;
  const hint = 'Start it with <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 360 200">.';
  throw new ContentError({ path, line: 1 }, "The figure has no viewBox.", hint);
}

function assertChildAllowed(parent: Shape, name: string, reject: Reject): void {
  const allowed = elements.get(parent.name)?.children ?? [];
  if (allowed.includes(name)) return;
  reject(
    `<${name}> isn't allowed in a figure's <${parent.name}>.`,
    allowed.length === 0 ? "Remove it." : `Use only ${allowed.join(", ")}.`,
  );
}

function readShape(name: string, all: Readonly<Record<string, string>>, reject: Reject): Shape {
  const allowed = elements.get(name)?.attributes ?? [];
  for (const [key, value] of Object.entries(all)) {
    if (!allowed.includes(key)) {
      reject(`<${name}> can't have the attribute "${key}".`, `Use only ${allowed.join(", ")}. Classes set the style.`);
    }
    const [pattern, example] = formats[key] ?? length;
    if (key !== "class" && !pattern.test(value.trim())) {
      reject(`<${name}> has an invalid "${key}".`, `Write it like ${key}="${example}".`);
    }
  }
  const { class: names = "", xmlns: _, ...attributes } = all;
  const classes = names.split(/\s+/u).filter((item) => item !== "");
  const unknown = classes.find((item) => !classNames.includes(item));
  if (unknown !== undefined) reject(`Unknown figure class "${unknown}".`, suggestNames(unknown, classNames));
  return { name, attributes, classes, children: [] };
}

/** Returns the text in a figure, with one line per label. */
export function collectLabels(shape: Shape | string): string {
  if (typeof shape === "string") return shape.replace(/\s+/gu, " ");
  const text = shape.children.map(collectLabels).join("");
  return shape.name === "text" ? `${text}\n` : text;
}
