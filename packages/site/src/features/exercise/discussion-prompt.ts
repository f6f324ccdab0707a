import { make } from "../../shared/dom.ts";
import { fetchPlacedThreads, startThread } from "../threads/api.ts";
import { createTextForm } from "../threads/text-form.ts";
import type { ExerciseData } from "./exercise-data.ts";

export interface SummaryStep {
  readonly title: string;
  readonly description: string;
}

/** The verdict's headline and the steps of the failing run. */
export interface VerdictSummary {
  readonly headline: string;
  readonly steps: readonly SummaryStep[];
}

export interface DiscussionInput extends VerdictSummary {
  readonly data: ExerciseData;
  readonly text: string;
  /** Returns a URL that contains the code. */
  link(): Promise<string>;
}

/** Escapes text for Markdown. */
const escapeMarkdown = (text: string): string => text.replaceAll(/[\\`*_[\]<>#&~|]/g, (char) => `\\${char}`);

/** Builds the post: the reader's question and everything needed to reproduce the result. */
async function buildPost(question: string, { headline, steps, text, link }: DiscussionInput): Promise<string> {
  // Use a longer fence than any in the code.
  const fence = "`".repeat(Math.max(3, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length + 1)));
  const failingRun = steps
    .map(({ title, description }, index) => `${index + 1}. ${escapeMarkdown(title)}. ${escapeMarkdown(description)}`)
    .join("\n");
  const code = `${fence}ts\n${text.trimEnd()}\n${fence}`;
  return [question, escapeMarkdown(headline), failingRun, code, `[Open this code in the exercise](${await link()})`]
    .filter((part) => part !== "")
    .join("\n\n");
}

/** Offers to discuss the code and its result, if the server has discussions and the reader can post. */
export async function showDiscussionPrompt(container: HTMLElement, input: DiscussionInput): Promise<void> {
  const { id, chapter } = input.data;
  const threads = await fetchPlacedThreads(chapter);
  if (threads?.actor?.mayPost !== true) return;
  const form = createTextForm({
    draftKey: `exercise-${id}`,
    label: "Your question about this code",
    submit: "Ask in the discussion",
    send: async (question, key) =>
      startThread({ kind: "question", chapter, body: await buildPost(question, input), lens: null }, key),
    onSent: async (thread) => {
      const link = make("a", { href: `/threads/${thread.id}/` }, "Open the discussion");
      container.replaceChildren(make("p", { role: "status" }, "Posted, with your code. ", link, "."));
    },
  });
  container.replaceChildren(make("details", {}, make("summary", {}, "Discuss this code"), form));
}
