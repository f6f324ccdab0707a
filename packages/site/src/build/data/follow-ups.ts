import type { Book } from "@fieldbook/content";
import type { Decision } from "@fieldbook/content/browser";

/** Returns the decision for a reader who answers no: its own, or the one that it names, unless an edition hides that. */
export function findFollowUp(
  { followUp, followUpId }: Decision,
  { parts = [] }: Partial<Pick<Book, "parts">>,
): Decision["followUp"] {
  if (followUpId === undefined) return followUp;
  return parts
    .flatMap(({ chapters }) => chapters.flatMap(({ blocks }) => blocks))
    .map((block) => (block.kind === "lens" ? block.decision?.followUp : undefined))
    .find((candidate) => candidate?.id === followUpId);
}
