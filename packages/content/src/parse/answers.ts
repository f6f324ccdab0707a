import { suggestNames } from "@fieldbook/input";
import type { Block, Chapter, HeadingBlock } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import { getSectionBlocks } from "./assign-lenses.ts";

/** A `###` section of "In production" whose heading is a question. */
export interface ShortAnswer {
  readonly heading: HeadingBlock;
  /** Everything below the heading, including subsections. */
  readonly body: readonly Block[];
  /** The default: the first paragraph or list, after the start of any note that an edition added above it. */
  readonly lead: readonly Block[];
  /** The paragraph right after the default, if it starts with "Warning:". */
  readonly warning: Block | undefined;
  readonly isEmergency: boolean;
}

type AnswerSource = Pick<Chapter, "blocks" | "emergencies">;

/** Returns the blocks below a heading. A box for leaders isn't part of the section that it's written in. */
export const getSectionBody = (blocks: readonly Block[], heading: HeadingBlock): readonly Block[] =>
  getSectionBlocks(blocks, heading, blocks.indexOf(heading)).filter(
    (block) => block !== heading && block.kind !== "lens",
  );

/** Whether an edition's text is beside the base's. A replacement is too, once the text that it replaced is gone. */
const isNote = ({ override }: Block): boolean =>
  override?.action === "add" || override?.state === "base gone" || override?.keepsOriginal === true;

function findLead(heading: HeadingBlock, body: readonly Block[]): readonly Block[] {
  const prose = body
    .filter(
      ({ kind, override }) =>
        kind === "paragraph" || kind === "list" || (kind === "quote" && override?.file !== undefined),
    )
    // An edition's replacement can start with a subheading.
    .filter(({ section, override }) => section === heading.id || override?.action === "replace");
  const original = prose.find((block) => !isNote(block));
  return prose.filter((block, index) => index === 0 || block === original);
}

export const isWarning = (block: Block | undefined): block is Block =>
  block?.kind === "paragraph" && block.text.startsWith("Warning:");

export const isManagedServiceLine = (block: Block | undefined): boolean =>
  block?.kind === "paragraph" && block.text.startsWith("On a managed service:");

/** Neither an edition's note nor the line for managed services separates the default from its warning. */
function findWarning(body: readonly Block[], lead: readonly Block[]): Block | undefined {
  const rest = body
    .slice(body.findLastIndex((block) => lead.includes(block)) + 1)
    .filter((block) => !isManagedServiceLine(block));
  const next = rest.find((block) => !isNote(block));
  return [next, rest[0]].find(isWarning);
}

/** Returns a chapter's answers in order. */
export function listAnswers({ blocks, emergencies = [] }: AnswerSource): readonly ShortAnswer[] {
  const production = blocks.find(({ id }) => id === "in-production");
  if (production?.kind !== "heading") return [];
  return getSectionBody(blocks, production).flatMap((heading) => {
    if (heading.kind !== "heading" || heading.depth !== 3 || !heading.text.endsWith("?")) return [];
    const body = getSectionBody(blocks, heading);
    const lead = findLead(heading, body);
    return [{ heading, body, lead, warning: findWarning(body, lead), isEmergency: emergencies.includes(heading.id) }];
  });
}

/** @throws ContentError if `emergencies` names anything but an answer */
export function checkEmergencies(chapter: AnswerSource, path: string): void {
  const ids = listAnswers(chapter).map(({ heading }) => heading.id);
  const unknown = chapter.emergencies?.find((id) => !ids.includes(id));
  if (unknown === undefined) return;
  throw new ContentError(
    { path, line: 1 },
    `"emergencies" names "${unknown}", which isn't an answer on this page.`,
    ids.length === 0 ? 'Add a ### heading that ends in "?" under "In production".' : suggestNames(unknown, ids),
  );
}
