/** Lays out an edition's page that can be played as an incident, so that a player sees the command before any spoiler. */
import type { Element, ElementContent } from "hast";
import type { Block, Chapter } from "../chapter.ts";
import { containsFault, getIncidentSection } from "../extract/incident-file.ts";
import { element, text } from "./elements.ts";

const labels = { fault: "Show the fault", hints: "Show the hints" };

/** Consecutive blocks that are either all visible, or folded together. */
interface Group {
  readonly label: string | undefined;
  readonly blocks: Block[];
}

const hasFault = (block: Block): boolean =>
  block.kind !== "heading" && "content" in block && containsFault(block.content);

function groupBlocks(blocks: readonly Block[]): readonly Group[] {
  const groups: Group[] = [];
  /** The depth of the Hints heading, while we're in its section. */
  let hintsDepth: number | undefined;
  for (const block of blocks) {
    const section = block.kind === "heading" ? getIncidentSection(block.text) : undefined;
    if (block.kind === "heading" && (section !== undefined || block.depth <= (hintsDepth ?? 0))) hintsDepth = undefined;
    const label = hasFault(block) ? labels.fault : hintsDepth === undefined ? undefined : labels.hints;
    if (block.kind === "heading" && section === "hints") hintsDepth = block.depth;
    const last = groups.at(-1);
    if (last !== undefined && last.label === label) last.blocks.push(block);
    else groups.push({ label, blocks: [block] });
  }
  return groups;
}

function renderCommand(file: string): Element {
  const path = /^[\w./-]+$/u.test(file) ? file : `'${file.replaceAll("'", `'\\''`)}'`;
  return element("div", { className: ["incident-command"], dataSearchIgnore: "" }, [
    element("p", {}, [
      text("To "),
      element("a", { href: "/docs/guides/rehearse-your-own/" }, [text("play this incident")]),
      text(" on Linux, run this in the edition’s directory before you read on:"),
    ]),
    element("pre", { tabIndex: 0 }, [element("code", {}, [text(`npx --no-install fieldbook rehearse ${path}`)])]),
  ]);
}

/**
 * Renders the command that plays the page, and folds its fault and hints. Any other page is rendered as it is.
 *
 * @param file The page's path in its edition.
 */
export function renderIncidentPage(
  { blocks, isIncident }: Pick<Chapter, "blocks" | "isIncident">,
  file: string,
  render: (blocks: readonly Block[]) => ElementContent[],
): ElementContent[] {
  if (isIncident !== true) return render(blocks);
  const body = groupBlocks(blocks).flatMap(({ label, blocks: members }) =>
    label === undefined
      ? render(members)
      : element("details", { className: ["incident-spoiler", "print-expanded"] }, [
          element("summary", {}, [text(label)]),
          ...render(members),
        ]),
  );
  return [renderCommand(file), ...body];
}
