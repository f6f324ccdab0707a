import type { Decision } from "@fieldbook/content/browser";

/** A simulated number, rounded as it's shown, so that readers can repeat the arithmetic. */
interface SimulatedValue {
  readonly value: number;
  readonly claim: string;
  /** A link to the run. Absent if an edition hides the claim. */
  readonly url?: string;
}

/** A decision with its simulated numbers, as a page embeds it. */
export interface DecisionData extends Pick<
  Decision,
  "id" | "by" | "applies" | "inputs" | "dependsOn" | "let" | "answers" | "rows" | "options"
> {
  /** Its page's path, such as "/physics/replication/". */
  readonly path: string;
  /** Set if an edition wrote it. */
  readonly isOwn?: true;
  /** The decision for a reader to whom this one doesn't apply. */
  readonly followUp?: { readonly path: string; readonly question: string };
  /** In a follow-up, the decision that leads to it. That decision's chapter holds the team's memos. */
  readonly parent?: { readonly id: string; readonly path: string; readonly question: string };
  readonly question: string;
  readonly intro: string;
  readonly leavesOut: string;
  readonly simulated: Readonly<Record<string, SimulatedValue>>;
  readonly checks: readonly { readonly id: string; readonly text: string; readonly evidence?: string }[];
}
