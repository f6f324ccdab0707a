/** Lays out an edition's page that can be played as an incident, so that a player sees the command before any spoiler. */
import { quoteForShell } from "@fieldbook/kernel/internal";
import type { Element, ElementContent } from "hast";
import type { Block, Chapter } from "../chapter.ts";
import { containsFault } from "../extract/incident-file.ts";
import { matchSectionTitle } from "../extract/incident-sections.ts";
import { element, text } from "./elements.ts";

const labels = { fault: "Show the fault", hints: "Show the hints", whatHappened: "Show what happened" };

/** Consecutive blocks that are either all visible, or folded together. */
interface Group {
  readonly label: string | undefined;
  readonly blocks: Block[];
}

function hasFault(block: Block): boolean {
  if (block.kind === "lens") return block.blocks.some(hasFault);
  return block.kind !== "heading" && "content" in block && containsFault(block.content);
}

function groupBlocks(blocks: readonly Block[]): readonly Group[] {
  const groups: Group[] = [];
  /** The folded section that we're in, with its heading's depth. */
  let section: { readonly label: string; readonly depth: number } | undefined;
  for (const block of blocks) {
    let label = hasFault(block) ? labels.fault : section?.label;
    if (block.kind === "heading") {
      const title = matchSectionTitle(block.text);
      const isSubsection = section !== undefined && block.depth > section.depth && title?.match !== "exact";
      if (!isSubsection) {
        // The heading stays visible, so that the table of contents still leads to it.
        label = undefined;
        const name = title?.name;
        section = name === "hints" || name === "whatHappened" ? { label: labels[name], depth: block.depth } : undefined;
      }
    }
    const last = groups.at(-1);
    if (last !== undefined && last.label === label) last.blocks.push(block);
    else groups.push({ label, blocks: [block] });
  }
  return groups;
}

function renderCommand(file: string): Element {
  const path = quoteForShell(file);
  return element("div", { className: ["incident-command"], dataSearchIgnore: "" }, [
    element("p", {}, [
      text("To "),
      element("a", { href: "/docs/guides/rehearse-your-own/" }, [text("play this incident")]),
      text(", run this in the edition’s directory before you read on. Without Linux and its servers, add "),
      element("code", {}, [text("--container")]),
      text("."),
    ]),
    element("pre", { tabIndex: 0 }, [element("code", {}, [text(`npx --no-install fieldbook rehearse ${path}`)])]),
  ]);
}

/**
 * Renders the command that plays the page, and folds its scripts, its hints, and what happened. Any other page is
 * rendered as it is.
 *
 * @param file The page's path in its edition.
 */
export function renderIncidentPage(
  { blocks, incidentAlert }: Pick<Chapter, "blocks" | "incidentAlert">,
  file: string,
  render: (blocks: readonly Block[]) => ElementContent[],
): ElementContent[] {
  if (incidentAlert === undefined) return render(blocks);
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
