import { crash, scene } from "@fieldbook/engine";
import type { Body } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import type { ItemView, NodeView } from "../lesson.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { transfer, twoPhaseCommitBugs } from "./two-phase-commit-bugs.ts";
import { computeBalance } from "./two-phase-commit.ts";
import type { TwoPhaseCommitState } from "./two-phase-commit.ts";

type Message = Body & { readonly transaction?: string; readonly vote?: string; readonly outcome?: string };

/** Transfers are labeled A, B, C in request order, using the global counter in their IDs. */
const getLabel = (transaction: string): string =>
  String.fromCharCode("A".charCodeAt(0) + Number(transaction.slice(transaction.indexOf("/") + 1)));

const colors = { commit: 2, abort: 3 } as const;

export const twoPhaseCommitLesson = defineLesson<TwoPhaseCommitState, Message>({
  system: "two-phase-commit",
  intro: "Money moves between two banks: either both commit the transfer or neither does.",
  legend: "A dashed letter is prepared but undecided. Green is committed, and purple is aborted.",
  scene: scene(
    { nodes: 3, shown: [0, 380] },
    transfer(10, "c1", 5),
    transfer(70, "c2", 6),
    transfer(120, "c3", 4, 0),
    crash([128, 230], "n1"),
  ),
  steps: [
    {
      at: 0,
      title: "Prepare, then commit",
      description:
        "A client moves 5 from bank 3 to bank 2, and server 1 coordinates. It first asks both banks to prepare. They commit A only after both have voted yes.",
    },
    {
      at: 62,
      title: "A bank votes no",
      description: "B asks for 6, but bank 3 has only 5 left. One no vote is enough, so both banks abort B.",
    },
    {
      at: 112,
      title: "The coordinator crashes",
      description:
        "Both banks have voted yes on C but get no decision. They're in doubt, so they keep the money reserved and wait: two-phase commit blocks.",
    },
    {
      at: 222,
      title: "The coordinator recovers",
      description:
        "Server 1 finds no decision for C in its log, so C never committed. The banks ask, learn that C aborted, and release the money.",
    },
  ],
  mistakes: toLessonCards(twoPhaseCommitBugs),
  notes({ run }) {
    const banks = run.nodes.slice(1).map(({ state }) => state as TwoPhaseCommitState);
    const [id] =
      [...banks[0]!.outcomes].find(
        ([transaction, outcome]) => (banks[1]!.outcomes.get(transaction) ?? outcome) !== outcome,
      ) ?? [];
    if (id !== undefined) {
      return banks.map(({ outcomes }, bank) => ({
        description: outcomes.get(id) === "commit" ? `commits ${getLabel(id)}` : "doesn't",
        node: bank + 1,
        who: "bank",
      }));
    }
    for (const [bank, { prepared, outcomes }] of banks.entries()) {
      const inDoubt = [...prepared.keys()].find((candidate) => !outcomes.has(candidate));
      if (inDoubt !== undefined)
        return [
          { description: `${getLabel(inDoubt)} is done`, answer: 0 },
          { description: "is still waiting", node: bank + 1, who: "bank" },
        ];
    }
    const before = banks.reduce((sum, { config }) => sum + config.funds, 0);
    const after = banks.reduce((sum, bank) => sum + computeBalance(bank), 0);
    return [
      { description: `${before} before`, node: 0 },
      { description: `${after} after`, node: 0 },
    ];
  },
  looks() {
    const toItemView = (transaction: string, outcome: "commit" | "abort" | undefined): ItemView =>
      outcome === undefined
        ? { text: getLabel(transaction), tone: 1, open: true }
        : { text: getLabel(transaction), tone: colors[outcome] };
    const toCoordinatorView = ({ voting, commits }: TwoPhaseCommitState): NodeView => ({
      leads: true,
      tone: 0,
      description: voting.size > 0 ? "collecting votes" : "coordinator",
      items: [
        ...commits.map((id) => toItemView(id, "commit")),
        ...[...voting.keys()].map((id) => toItemView(id, undefined)),
      ],
    });
    return {
      node(state, node) {
        if (node === 0) return toCoordinatorView(state);
        const { prepared, outcomes } = state;
        const ids = new Set([...prepared.keys(), ...outcomes.keys()]);
        return {
          description: `holds ${computeBalance(state)}`,
          items: [...ids].map((id) => toItemView(id, outcomes.get(id))),
        };
      },
      message({ type, transaction, vote, outcome }) {
        if (type === "prepare") return { text: `${getLabel(transaction!)}?`, tone: 1 };
        if (type === "vote") return { text: vote!, tone: vote === "yes" ? colors.commit : colors.abort };
        if (type === "decision")
          return {
            text: outcome === "commit" ? "commit" : "abort",
            tone: outcome === "commit" ? colors.commit : colors.abort,
          };
        return type === "inquire" ? { text: `and ${getLabel(transaction!)}?`, tone: 1 } : undefined;
      },
      call({ input, outcome, output }) {
        const [from, to, amount] = input as readonly [number, number, number];
        return {
          asks: `move ${amount} from ${from + 2} to ${to + 2}`,
          told: outcome === "open" ? "no reply" : output === "commit" ? "committed" : "aborted",
          marks: ["", outcome === "ok" ? (output === "commit" ? "✓" : "✗") : ""],
        };
      },
    };
  },
});
