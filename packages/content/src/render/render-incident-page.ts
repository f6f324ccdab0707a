/** Lays out a postmortem that can be played. It reads as a postmortem, with only the game's parts folded. */
import { quoteForShell } from "@fieldbook/kernel/internal";
import type { Element, ElementContent } from "hast";
import { chapterUrl } from "../chapter.ts";
import type { Block, Chapter } from "../chapter.ts";
import { containsFault } from "../extract/incident-file.ts";
import { matchSectionTitle } from "../extract/incident-sections.ts";
import { getPlayUrl } from "../pages/play-url.ts";
import { element, text } from "./elements.ts";

const labels = { fault: "Show the fault", hints: "Show the hints" };

/** Consecutive blocks that are either all visible, or folded together. */
interface Group {
  readonly label: string | undefined;
  readonly blocks: Block[];
}

function hasFault(block: Block): boolean {
  if (block.kind === "lens") return block.blocks.some(hasFault);
  return block.kind !== "heading" && "content" in block && containsFault(block.content);
}

function isCodeCaption(block: Block): boolean {
  const classes = "content" in block && block.kind !== "heading" && block.content.data?.hProperties?.["className"];
  return Array.isArray(classes) && classes.includes("code-title");
}

function groupBlocks(blocks: readonly Block[]): readonly Group[] {
  const groups: Group[] = [];
  /** The folded section that we're in, with its heading's depth. */
  let section: { readonly label: string; readonly depth: number } | undefined;
  for (const [index, block] of blocks.entries()) {
    // A caption is folded with its code block.
    let label = hasFault(isCodeCaption(block) ? (blocks[index + 1] ?? block) : block) ? labels.fault : section?.label;
    if (block.kind === "heading") {
      const title = matchSectionTitle(block.text);
      const isSubsection = section !== undefined && block.depth > section.depth && title?.match !== "exact";
      if (!isSubsection) {
        // The heading stays visible, so that the table of contents still leads to it.
        label = undefined;
        section = title?.name === "hints" ? { label: labels.hints, depth: block.depth } : undefined;
      }
    }
    const last = groups.at(-1);
    if (last !== undefined && last.label === label) last.blocks.push(block);
    else groups.push({ label, blocks: [block] });
  }
  return groups;
}

/** Returns the command that plays a page, given its path in the edition. It has to run in the edition's directory. */
export const formatPlayCommand = (file: string): string => `npx --no-install fieldbook rehearse ${quoteForShell(file)}`;

const renderInvitation = (id: string): Element =>
  element("p", { className: ["incident-invitation"], dataSearchIgnore: "" }, [
    text("This page gives away the cause. To find it yourself on real servers, "),
    element("a", { href: getPlayUrl(chapterUrl(id)) }, [text("play this incident")]),
    text(" first."),
  ]);

/** Links to a playable page's play view, and folds its scripts and hints. Any other page is rendered as it is. */
export function renderIncidentPage(
  { id, blocks, incident }: Pick<Chapter, "id" | "blocks" | "incident">,
  render: (blocks: readonly Block[]) => ElementContent[],
): ElementContent[] {
  if (incident === undefined) return render(blocks);
  const body = groupBlocks(blocks).flatMap(({ label, blocks: members }) =>
    label === undefined
      ? render(members)
      : element("details", { className: ["incident-spoiler", "print-expanded"] }, [
          element("summary", {}, [text(label)]),
          ...render(members),
        ]),
  );
  return [renderInvitation(id), ...body];
}
