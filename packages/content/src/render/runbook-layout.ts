/** Makes a long runbook easy to scan on its page. Blocks are never wrapped, because threads find them by position. */
import type { Element, ElementContent } from "hast";
import type { Nodes } from "mdast";
import type { Block, Chapter } from "../chapter.ts";
import { parseRunbookSteps } from "../extract/runbook-steps.ts";
import { getStepNumber } from "../extract/runbooks.ts";
import { isManagedServiceLine, isWarning } from "../parse/answers.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { typeset } from "../parse/typography.ts";
import { element, text } from "./elements.ts";

interface Step {
  readonly id: string;
  /** Such as "3" or "3a". The settings have none. */
  readonly number?: string;
  readonly title: string;
  /** Set if this names the case that the following steps are for. */
  readonly isBranch?: true;
}

interface Outline {
  readonly steps: readonly Step[];
  /** The index of the block that it goes above. */
  readonly index: number;
}

/** A shorter list is its own outline. */
const minListSteps = 6;

function getBoldTitle(node: Nodes | undefined): string | undefined {
  const first = node?.type === "paragraph" ? node.children[0] : undefined;
  return first?.type === "strong" ? typeset(toCanonicalText(first)).replace(/[.,:]$/u, "") : undefined;
}

function renderOutline(steps: readonly Step[]): Element {
  const items = steps.map(({ id, number, title, isBranch }) =>
    element("li", isBranch ? { className: ["runbook-branch"] } : {}, [
      element("a", { href: `#${id}` }, [
        element("span", {}, [text(number === undefined ? "" : `${number}. `)]),
        text(title),
      ]),
    ]),
  );
  return element("ul", { className: ["runbook-outline", "not-content"], ariaLabel: "Steps" }, items);
}

function readParagraphStep(block: Block): readonly Step[] {
  if (block.kind !== "paragraph" || getStepNumber(block) === undefined) return [];
  const [, number, title] = /^(\w+)\.\s*(.+)/su.exec(getBoldTitle(block.content)!) ?? [];
  return number === undefined || title === undefined ? [] : [{ id: block.id, number, title }];
}

const readScript = (block: Block) => (block.kind === "code" ? parseRunbookSteps([block.content])[0] : undefined);

/** Outlines steps such as `**3. Pause jobs**`, right after the blocks that say who they're for and what not to do. */
function outlineParagraphs(body: readonly Block[]): Outline | undefined {
  const steps = body.flatMap(readParagraphStep);
  const start = body.findIndex((block) => readScript(block) !== undefined || getStepNumber(block) !== undefined);
  const last = body
    .slice(0, start)
    .findLastIndex(
      (block, index) => index === 0 || block.kind === "table" || isWarning(block) || isManagedServiceLine(block),
    );
  if (steps.length < 2) return undefined;
  // A reader who jumps to step 1 would miss the settings, and any check of whether the steps apply.
  const setup =
    readScript(body[start]!)?.kind === "settings" ? [{ id: body[last + 1]!.id, title: "Before you start" }] : [];
  return { steps: [...setup, ...steps], index: last + 1 };
}

/** Reads a label such as `**For a public certificate:**`, so that alternatives aren't outlined as one sequence. */
function readBranch(block: Block | undefined): readonly Step[] {
  if (block?.kind !== "paragraph") return [];
  const { id } = block;
  const title = getBoldTitle(block.content);
  if (title === undefined || block.text[title.length] !== ":") return [];
  return isManagedServiceLine(block) || isWarning(block) ? [] : [{ id, title, isBranch: true }];
}

/** Outlines a numbered list whose items all have a bold title, and gives them IDs in place. Other blocks may split it. */
function outlineLists(
  body: readonly Block[],
  elements: ReadonlyMap<unknown, Element>,
  formerIds: Chapter["formerIds"],
): Outline | undefined {
  const items = body.flatMap((block, index) => {
    if (block.kind !== "list" || block.content.type !== "list" || block.content.ordered !== true) return [];
    const { children, start } = block.content;
    const rendered = elements.get(block.id)!.children.filter((node) => node.type === "element");
    return children.map((item, offset) => ({
      index,
      branch: offset === 0 ? readBranch(body[index - 1]) : [],
      number: (start ?? 1) + offset,
      title: getBoldTitle(item.children[0]),
      node: rendered[offset]!,
    }));
  });
  const isOneSequence = items.every(({ number, title }, offset) => title !== undefined && number === offset + 1);
  if (items.length < minListSteps || !isOneSequence) return undefined;
  const steps = items.flatMap(({ index, branch, number, title, node }): readonly Step[] => {
    const { properties } = node;
    const listId = body[index]!.id;
    properties["id"] ??= `${listId}-step-${number}`;
    // Editing any step changes the list's ID, but people have copied links to its steps.
    for (const [former, current] of formerIds)
      if (current === listId) node.children.unshift(element("span", { id: `${former}-step-${number}` }, []));
    return [...branch, { id: properties["id"], number: String(number), title: title! }];
  });
  const { index } = items[0]!;
  const hasLeadIn = index > 1 && body[index - 1]!.text.endsWith(":");
  return { steps, index: hasLeadIn ? index - 1 : index };
}

/**
 * Renders the control that shows a script on a phone. The script follows it instead of being inside, so that it's
 * visible on a wide screen and in print in every browser, without JavaScript.
 */
function renderScriptToggle(block: Block, { properties }: Element): readonly Element[] {
  const step = readScript(block);
  if (step === undefined || ![properties["className"]].flat().includes("runbook-code")) return [];
  const lines = step.code.split("\n").length;
  // One line takes no more room than its toggle would.
  if (lines === 1) return [];
  const label = `${step.kind === "settings" ? "Settings" : "Script"} (${lines} lines)`;
  const summary = element("summary", { ariaControls: [block.id] }, [text(label)]);
  return [element("details", { className: ["runbook-toggle"] }, [summary])];
}

/** Adds an outline of the steps to an answer's rendered blocks, and a toggle above each rehearsed script of several lines. */
export function layOutRunbook(
  nodes: readonly ElementContent[],
  body: readonly Block[],
  { formerIds }: Chapter,
): ElementContent[] {
  const elements = new Map<unknown, Element>(
    nodes.filter((node) => node.type === "element").map((node) => [node.properties["id"], node]),
  );
  const outline = outlineParagraphs(body) ?? outlineLists(body, elements, formerIds);
  // A block in a recipe or a tab isn't at the top level.
  const below = body.slice(outline?.index).find(({ id }) => elements.has(id));
  return nodes.flatMap((node): ElementContent[] => {
    const block = body.find(({ id }) => elements.get(id) === node);
    if (block === undefined || node.type !== "element") return [node];
    const above = outline !== undefined && block === below ? [renderOutline(outline.steps)] : [];
    return [...above, ...renderScriptToggle(block, node), node];
  });
}
