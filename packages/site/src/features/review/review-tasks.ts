import { uiText } from "../../shared/i18n/ui-text.ts";

export interface ReviewedLine {
  readonly description: string;
  readonly answer: string;
  readonly note: string;
  readonly day: string;
}

const toSingleLine = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

/** Formats the review as a task list, with open items unchecked. */
export function formatReviewTasks(service: string, day: string, lines: readonly ReviewedLine[]): string {
  const title = [uiText.readinessReview, toSingleLine(service), day].filter((part) => part !== "").join(", ");
  const tasks = lines.map(({ description, answer, note, day: until }) => {
    const done = answer === "yes" || answer === "none";
    const details = [uiText.reviewAnswers[answer] ?? uiText.notAnswered, toSingleLine(note), until];
    return `- [${done ? "x" : " "}] ${description} ${details.filter((part) => part !== "").join(", ")}`;
  });
  return `# ${title}\n\n${tasks.join("\n")}\n`;
}
