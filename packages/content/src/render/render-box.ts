import type { Element, ElementContent } from "hast";
import type { RootContent } from "mdast";
import { visit } from "unist-util-visit";
import type { LensBlock, TextBlock } from "../chapter.ts";
import { element, text } from "./elements.ts";
import type { Calculator } from "../calculators/calculator.ts";
import type { TwoBars } from "../parse/two-bars.ts";

/** Callbacks that return trusted HTML, which the book's text can't inject into. */
export interface BoxOptions {
  /** Renders the executive's chart: two bars if the box defines them, otherwise the claim's figure. */
  readonly renderFigure?: (claimId: string, bars?: TwoBars) => string;
  /** Renders a calculator with example values. A script makes it interactive. */
  readonly renderCalculator?: (calculator: Calculator) => string;
}

export type RenderNode = (node: RootContent) => Element;

const titles = { manager: "For the manager", executive: "For the executive" } as const;

/** Renders a manager or executive box, with or without a headline. */
export function renderBox(box: LensBlock, renderNode: RenderNode, options: BoxOptions): Element {
  const titleId = `${box.id}-title`;
  const title = element("p", { id: titleId, className: ["lens-box-title"] }, [text(titles[box.for])]);
  const [headline, ...rest] = box.blocks;
  const attributes = { ariaLabelledBy: [titleId], dataFor: box.for };
  if (box.headline === undefined || headline === undefined) {
    const body = box.blocks.map((inner) => renderInner(inner, renderNode));
    return element("section", { className: ["lens-box"], ...attributes }, [title, ...body]);
  }
  const heading: Element = { ...renderInner(headline, renderNode), tagName: "h2" };
  const parts = rest.map((inner) => renderInner(inner, renderNode));
  const columns =
    box.for === "manager" ? renderManagerColumns(box, parts, options) : renderExecutiveColumns(box, parts, options);
  const columnElements = columns.map((column) => element("div", { className: ["lens-column"] }, column));
  return element("section", { className: ["lens-box", "lens-screen"], ...attributes }, [
    title,
    heading,
    ...columnElements,
  ]);
}

export function renderInner(inner: TextBlock, renderNode: RenderNode): Element {
  const rendered = renderNode(inner.content);
  return { ...rendered, properties: { id: inner.id, ...rendered.properties } };
}

export const raw = (html: string): ElementContent => ({ type: "raw", value: html });

/** Links to the claim that the box charts, or else to the first claim it quotes. */
export function renderRunLink({ picture, blocks }: LensBlock): Element[] {
  let claim = picture;
  for (const { content } of blocks) visit(content, "claimNumber", (number) => void (claim ??= number.claim));
  if (claim === undefined) return [];
  return [element("p", { className: ["lens-run"] }, [element("a", { href: `#${claim}` }, [text("See the figure")])])];
}

function renderManagerColumns(
  { sum: calculator, ...box }: LensBlock,
  parts: readonly Element[],
  { renderCalculator }: BoxOptions,
): ElementContent[][] {
  const [answer, ...checks] = parts;
  const calculatorHtml =
    calculator === undefined || renderCalculator === undefined ? [] : [raw(renderCalculator(calculator))];
  const question = element("p", { className: ["lens-checks-title"] }, [text("Have you checked it yourself?")]);
  return [
    [...calculatorHtml, ...(answer === undefined ? [] : [answer]), ...renderRunLink(box)],
    [question, ...checks],
  ];
}

function renderExecutiveColumns(
  box: LensBlock,
  parts: readonly Element[],
  { renderFigure }: BoxOptions,
): ElementContent[][] {
  const { picture, bars } = box;
  const [summary, ...lines] = parts;
  if (picture === undefined || summary === undefined) return [[...parts]];
  const figure = renderFigure === undefined ? [] : [raw(renderFigure(picture, bars))];
  return [[...figure, summary, ...renderRunLink(box)], lines];
}
