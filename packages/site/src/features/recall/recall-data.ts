import type { QuestionGrading } from "@fieldbook/content/browser";

/** Returns the anchor of a question that's asked outside its Practice tab. */
export const getAskedAnchor = ({ id }: QuestionGrading): string => `asked-${id}`;

/** A question without its text, which is enough to choose one. */
export interface Candidate extends QuestionGrading {
  /** The key of its lesson's step. */
  readonly step: string;
}

/** The questions that can take the place of a lesson's earlier question, best first. */
export interface Substitutes {
  /** For a reader who got one of these wrong. */
  readonly ifMissed: readonly Candidate[];
  /** For a reader who started in the middle, and hasn't read that question's lesson. */
  readonly ifUnread: readonly Candidate[];
}
