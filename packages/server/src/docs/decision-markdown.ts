/** Accepted decisions as Markdown. A decision's page ID is its thread's path, so search results link to the thread. */
import { formatHeadingNotes, splitMarkdown } from "@fieldbook/content/browser";
import { sanitizeName } from "../threads/sanitize-name.ts";
import type { AcceptedDecision } from "./accepted-decisions.ts";

export const getDecisionId = ({ threadId }: AcceptedDecision): string => `threads/${threadId}`;

const escapeLine = (text: string): string =>
  text.replaceAll(/[\s\p{Cc}]+/gu, " ").replaceAll(/[\\`*_[\]()<>]/g, "\\$&");

const formatTitle = ({ title, option }: AcceptedDecision): string => escapeLine(title ?? option ?? "Decision");

function formatOutcome({ option, acceptedBy, acceptedAt, reason }: AcceptedDecision): string {
  const day = new Date(acceptedAt).toISOString().slice(0, 10);
  const verdict = `Accepted by ${escapeLine(sanitizeName(acceptedBy))} on ${day}${reason === "" ? "." : `: ${escapeLine(reason)}`}`;
  return option === null ? verdict : `**Decided: ${escapeLine(option)}.** ${verdict}`;
}

function formatMemo({ memo, option }: AcceptedDecision): string {
  const text = memo
    .replaceAll(/\r\n?|[\u2028\u2029]/g, "\n")
    .replaceAll(/(?![\n\t])\p{Cc}/gu, "")
    // Indent comments, or the search indexer would obey one such as `<!-- Search: off -->`.
    .replaceAll(/^<!--/gm, " <!--");
  const decided =
    option === null
      ? text
      : text.replaceAll(/^\*\*(?:Proposed|Decided): /gm, "**Chosen: ").replaceAll(" (proposed) |", " (chosen) |");
  // Without headings, a rejected option can't become a search result that lacks the outcome.
  return splitMarkdown("", `## Memo\n\n${decided}`)
    .map(({ markdown }) => markdown.replace(/^#+ (.+)/, "**$1**"))
    .join("");
}

export function formatDecisionPage(decision: AcceptedDecision, company: string): string {
  // `isAnswer` makes search show the first paragraph, which only states the decision if it names an option.
  const notes = formatHeadingNotes({ company, isAnswer: decision.option !== null });
  const byline = `**Written by:** ${escapeLine(company)}`;
  return `${[`# ${formatTitle(decision)}`, notes, formatOutcome(decision), byline, formatMemo(decision)].join("\n\n")}\n`;
}

/** Puts the outcomes of a page's decisions right below its title. */
export function addOutcomes(page: string, markdown: string, decisions: readonly AcceptedDecision[]): string {
  const outcomes = decisions
    .filter(({ chapter }) => chapter === page)
    .map(
      (item) => `**Accepted decision:** [${formatTitle(item)}](/${getDecisionId(item)}.md) ${formatOutcome(item)}\n\n`,
    );
  return markdown.replace(/^(?:# .*\n+(?:<!--.*\n+)*)?/, (title) => title + outcomes.join(""));
}

/** Makes the decisions the first list in `llms.txt`. */
export function addDecisionList(
  list: string,
  decisions: readonly AcceptedDecision[],
  company: string,
  siteUrl = ".",
): string {
  const links = decisions.map(
    (item) => `- [${formatTitle(item)}](${siteUrl}/${getDecisionId(item)}.md): ${formatOutcome(item)}\n`,
  );
  return list.replace(/^(?=## )/m, () => `## ${escapeLine(company)}: accepted decisions\n\n${links.join("")}\n`);
}
