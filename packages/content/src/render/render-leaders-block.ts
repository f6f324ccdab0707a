import type { Element, ElementContent } from "hast";
import type { Chapter, LensBlock } from "../chapter.ts";
import type { Comparison } from "../leaders/model.ts";
import { element, text } from "./elements.ts";
import { raw, renderInner, renderRunLink } from "./render-box.ts";
import type { BoxOptions, RenderNode } from "./render-box.ts";

/** Callbacks that return trusted HTML. */
export interface LeadersOptions extends BoxOptions {
  readonly renderComparison?: (comparison: Comparison, chapter: Chapter) => string;
  /** Renders a decision's options, and separately, where its numbers come from. */
  readonly renderDecision?: (
    box: LensBlock,
    chapter: Chapter,
    medium: "page" | "paper",
  ) => { readonly options: string; readonly sources: string };
  readonly medium?: "page" | "paper";
}

const checksTitle = "Have you checked it yourself?";

/** Readers can comment on a column's children. */
const column = (name: string, children: ElementContent[]): Element =>
  element("div", { className: ["lens-column", name] }, children);

const label = (name: string, value: string): Element => element("p", { className: [name] }, [text(value)]);

const fold = (title: string, name: string, children: ElementContent[]): Element =>
  element("details", { className: ["decision-fold"] }, [element("summary", {}, [text(title)]), column(name, children)]);

const renderSum = ({ sum }: LensBlock, { renderCalculator }: LeadersOptions): ElementContent[] =>
  sum === undefined || renderCalculator === undefined ? [] : [raw(renderCalculator(sum))];

/** A calculator with its own question is folded away, so that the page keeps to one subject. */
const renderRelatedSum = (box: LensBlock, options: LeadersOptions): Element[] =>
  box.sumTitle === undefined ? [] : [fold(box.sumTitle, "decision-calculator", renderSum(box, options))];

function renderBrief(box: LensBlock, parts: Element[], chapter: Chapter, options: LeadersOptions): Element[] {
  const { comparison } = box;
  const picture =
    comparison === undefined
      ? renderRunLink(box)
      : [raw(options.renderComparison?.(comparison, chapter) ?? ""), ...parts.slice(1, 2)];
  const calculator = box.sumTitle === undefined ? renderSum(box, options) : [];
  return [
    column("brief-answer", [...parts.slice(0, 1), ...picture]),
    column("brief-lines", parts.slice(-2, -1)),
    ...(calculator.length === 0 ? [] : [column("brief-calculator", calculator)]),
    column("brief-checks", [label("lens-checks-title", checksTitle), ...parts.slice(-1)]),
    ...renderRelatedSum(box, options),
  ];
}

function renderDecision(box: LensBlock, parts: Element[], chapter: Chapter, options: LeadersOptions): ElementContent[] {
  const html = options.renderDecision?.(box, chapter, options.medium ?? "page");
  const sources = [...parts.slice(1, 2), raw(html?.sources ?? "")];
  return [
    column("decision-intro", parts.slice(0, 1)),
    raw(html?.options ?? ""),
    fold("What this leaves out, and where the numbers come from", "decision-sources", sources),
    ...(box.checks.length === 0 ? [] : [fold(checksTitle, "decision-checks", parts.slice(2))]),
    ...renderRelatedSum(box, options),
  ];
}

/** Renders a brief or a decision. */
export function renderLeadersBlock(
  box: LensBlock,
  chapter: Chapter,
  renderNode: RenderNode,
  options: LeadersOptions,
): Element {
  const [question, ...parts] = box.blocks.map((inner) => renderInner(inner, renderNode));
  const { decision } = box;
  const properties = { className: ["lens-box", "leaders", box.form ?? ""], ariaLabelledBy: [box.blocks[0]!.id] };
  return element("section", properties, [
    label("lens-box-title", decision === undefined ? "Brief" : `Who decides: ${decision.by}`),
    { ...question!, tagName: "h2" },
    ...(decision === undefined ? renderBrief : renderDecision)(box, parts, chapter, options),
  ]);
}
