import { seconds } from "@fieldbook/kernel";
import { twoPhaseCommitSystem } from "@fieldbook/lab";
import type { TwoPhaseCommitRequest, TwoPhaseCommitState } from "@fieldbook/lab/internal";
import type { Cast, Panel, Rules } from "../puzzle.ts";

const read = ({ voting, commits, prepared, outcomes }: TwoPhaseCommitState) => ({
  /** Undefined once the coordinator has decided. */
  votes: [...voting.values()][0]?.yes.size,
  hasCommitRecord: commits.length > 0,
  isPrepared: prepared.size > 0,
  outcome: [...outcomes.values()][0],
});

const cast: Cast<TwoPhaseCommitState, TwoPhaseCommitRequest, ReturnType<typeof read>> = {
  system: twoPhaseCommitSystem.with({ config: { funds: 100, votesWithin: seconds(30), askAfter: seconds(5) } }),
  nodes: 3,
  lanes: { n2: "Billing", n1: "Coordinator", n3: "Orders" },
  horizon: seconds(31),
  read,
  panel({ votes, hasCommitRecord, isPrepared, outcome }, { node }): Panel {
    if (node === "n1") {
      if (votes !== undefined) return { status: "Needs votes", tone: "retry", fields: { Yes: `${votes} of 2` } };
      return { status: "Decided", fields: { Result: hasCommitRecord ? "commit" : "abort" } };
    }
    const isCommitted = outcome === "commit";
    const fields: Panel["fields"] =
      node === "n2" ? { Credit: isCommitted ? "$0" : "$100" } : { Order: isCommitted ? "1001" : [] };
    if (isCommitted) return { status: "Committed", tone: "ok", fields };
    if (outcome === "abort") return { status: "Rolled back", tone: "gone", fields };
    return isPrepared ? { status: "In doubt", tone: "retry", isInCharge: true, fields } : { status: "Idle", fields };
  },
  note({ before, after, body, timer }) {
    if (after.isPrepared && !before.isPrepared) return ["locks its rows"];
    if (before.votes !== undefined && after.votes === undefined)
      return after.hasCommitRecord ? ["decides to commit", "ok"] : ["times out and aborts", "retry"];
    if (after.outcome !== before.outcome) {
      if (after.outcome === "commit") return ["commits", "ok"];
      return [timer === undefined ? "rolls back" : "times out and rolls back", "retry"];
    }
    if (timer === "ask" && after.outcome === undefined) return ["keeps its locks and asks", "fix"];
    return body?.type === "decision" ? ["has already finished", "gone"] : undefined;
  },
  label(body) {
    if (body.type === "prepare") return "Prepare";
    if (body.type === "vote") return body.vote === "yes" ? "Yes" : "No";
    if (body.type === "decision") return body.outcome === "commit" ? "Commit" : "Abort";
    return body.type === "inquire" ? "Any decision?" : undefined;
  },
  holds: () => true,
};

export const halfATransfer: Rules = {
  cast,
  calls: [{ f: "transfer", input: [0, 1, 100], node: 0, body: { type: "transfer", from: 0, to: 1, amount: 100 } }],
  faults: ["crash.n1"],
  canRestart: true,
  property: "atomic",
  broken: { mutant: "aborts-in-doubt" },
  solution: [
    "deliver.n1.n2.prepare.1",
    "deliver.n2.n1.vote.1",
    "deliver.n1.n3.prepare.1",
    "deliver.n3.n1.vote.1",
    "deliver.n1.n3.decision.1",
    "wait",
  ],
};
