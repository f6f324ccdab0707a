import type { Element, ElementContent } from "hast";
import rehypeStringify from "rehype-stringify";
import { unified } from "unified";
import { parseFigure, tones } from "../parse/figure.ts";
import type { Shape } from "../parse/figure.ts";
import { element, text } from "./elements.ts";

/**
 * Renders a figure as inline SVG, so the page's stylesheet and theme apply to it.
 *
 * @param id A page-unique prefix for the IDs of its arrowheads.
 */
export function renderDrawing(figure: Shape, alt: string, id: string): Element {
  // A marker doesn't inherit its path's color, so each tone needs its own.
  const markers = new Map<string, Element>();
  const render = (shape: Shape | string, inherited: string): ElementContent => {
    if (typeof shape === "string") return text(shape);
    const { name, attributes, classes, children } = shape;
    const tone = tones.find((item) => classes.includes(item)) ?? inherited;
    const markerId = classes.includes("arrow") ? `${id}-arrow-${tone}` : undefined;
    if (markerId !== undefined) markers.set(markerId, renderArrowhead(markerId, tone));
    // The prefix keeps the site's other styles, such as `.heading` or `.small`, out of the figure.
    const className = classes.length > 0 ? classes.map((item) => `d-${item}`) : undefined;
    const properties = { ...attributes, className, markerEnd: markerId && `url(#${markerId})` };
    return element(
      name,
      properties,
      children.map((child) => render(child, tone)),
    );
  };
  const shapes = figure.children.map((child) => render(child, "plain"));
  const properties = { xmlns: "http://www.w3.org/2000/svg", viewBox: figure.attributes["viewBox"], role: "img" };
  const svg = element("svg", properties, [element("title", {}, [text(alt)]), ...markers.values(), ...shapes]);
  return element("figure", { className: ["drawing"] }, [svg]);
}

function renderArrowhead(id: string, tone: string): Element {
  const box = { markerWidth: "9", markerHeight: "10", refX: "7", refY: "5", markerUnits: "userSpaceOnUse" };
  return element("marker", { id, ...box, orient: "auto" }, [
    element("path", { d: "M1 1.5 7 5 1 8.5", className: [`d-${tone}`] }, []),
  ]);
}

/**
 * Renders an SVG file as it would appear in a chapter.
 *
 * @param description By default, the alt text is the path, and there's no caption.
 * @throws ContentError
 */
export function renderFigureFile(
  svg: string,
  path: string,
  id: string,
  description?: { readonly alt: string; readonly caption: string },
): string {
  const figure = renderDrawing(parseFigure(svg, path), description?.alt ?? path, id);
  if (description !== undefined) figure.children.push(element("figcaption", {}, [text(description.caption)]));
  return unified()
    .use(rehypeStringify)
    .stringify({ type: "root", children: [figure] });
}
