/** Finds the alert, the briefing, the hints, and what happened among a postmortem's headings. */
import { toSingleLine } from "@fieldbook/kernel/printable";
import type { Heading, RootContent } from "mdast";
import { toText } from "./runbook-steps.ts";

export type SectionName = "alert" | "briefing" | "hints" | "whatHappened";

/** How closely a heading matches, best first. Examples: "2. Alert:", "🚨 Alert (PagerDuty)", and "Detection". */
const matches = ["exact", "decorated", "fallback"] as const;

export interface SectionTitle {
  readonly name: SectionName;
  readonly match: (typeof matches)[number];
}

const titles: ReadonlyMap<string, SectionName> = new Map([
  ["alert", "alert"],
  ["alerts", "alert"],
  ["the alert", "alert"],
  ["the alerts", "alert"],
  ["briefing", "briefing"],
  ["the briefing", "briefing"],
  ["hint", "hints"],
  ["hints", "hints"],
  ["what happened", "whatHappened"],
]);

const fallbackTitles: ReadonlyMap<string, SectionName> = new Map([
  ["detection", "alert"],
  ["root cause", "whatHappened"],
  ["root causes", "whatHappened"],
]);

/** Returns a lowercase title's words, without a Roman numeral such as "iv.", a note in parentheses, or an ":emoji:". */
function keepWords(title: string): string {
  const withoutNotes = title.replaceAll(/^[ivx]+[.)]|\([^()]*\)|:[\w+-]+:/gu, " ");
  // Unicode counts the emoji "ℹ️" as a letter.
  return toSingleLine(withoutNotes.replaceAll(/\P{L}|\p{Extended_Pictographic}/gu, " "));
}

/** Returns the section that a heading names. The whole title has to match, so "Alert fatigue" names none. */
export function matchSectionTitle(heading: string): SectionTitle | undefined {
  const title = toSingleLine(heading).toLowerCase();
  const exact = titles.get(title.replaceAll(/^[\d.]+ +|[:?.]$/gu, ""));
  if (exact !== undefined) return { name: exact, match: "exact" };
  const decorated = titles.get(keepWords(title));
  if (decorated !== undefined) return { name: decorated, match: "decorated" };
  const fallback = fallbackTitles.get(keepWords(title));
  return fallback === undefined ? undefined : { name: fallback, match: "fallback" };
}

/**
 * Whether a subheading starts a separate section. An exact title always does. Any other only interrupts the alert or the
 * hints, which it could spoil, and never under an exact title: "### Root cause" has always been part of "## Alert".
 */
function interrupts(subsection: SectionTitle | undefined, section: SectionTitle): boolean {
  if (subsection === undefined) return false;
  if (subsection.match === "exact") return true;
  return section.match !== "exact" && section.name !== "whatHappened" && subsection.name !== section.name;
}

export interface Section {
  readonly heading: Heading;
  /** Its content, including its subsections. */
  readonly nodes: readonly RootContent[];
}

/** Returns the best match for a section, out of those that have something to show. In a tie, it's the first. */
export function findSection(
  nodes: readonly RootContent[],
  name: SectionName,
  hasText: (node: RootContent) => boolean,
): Section | undefined {
  const nodeTitles = nodes.map((node) => (node.type === "heading" ? matchSectionTitle(toText(node)) : undefined));
  for (const match of matches) {
    for (const [start, heading] of nodes.entries()) {
      const title = nodeTitles[start];
      if (heading.type !== "heading" || title?.name !== name || title.match !== match) continue;
      const endsSection = (node: RootContent, index: number): boolean =>
        node.type === "heading" && (node.depth <= heading.depth || interrupts(nodeTitles[index], title));
      let end = start + 1;
      while (end < nodes.length && !endsSection(nodes[end]!, end)) end += 1;
      const content = nodes.slice(start + 1, end);
      if (content.some(hasText)) return { heading, nodes: content };
    }
  }
  return undefined;
}
