import { call, cut, scene } from "@fieldbook/engine";
import type { AnyNode } from "@fieldbook/engine";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { blameChange } from "../blame.ts";

export interface AccountState {
  /** On disk: the balance change for each transaction that this server has voted yes on. */
  readonly prepared: Map<string, number>;
  /** On disk: each transaction's outcome, if it's known. */
  readonly outcomes: Map<string, "commit" | "abort">;
  readonly config: { readonly funds: number; readonly askAfter: number };
}

type Prepare = Received<{ readonly transaction: string; readonly change: number }>;
type Decision = Received<{ readonly transaction: string; readonly outcome: "commit" | "abort" }>;
type TimerContext = ExerciseContext & { timer(name: "ask", delay: number): void };

export interface InDoubtCode {
  prepare(state: AccountState, message: Prepare, ctx: TimerContext): void;
  decision(state: AccountState, message: Decision, ctx: TimerContext): void;
  ask(state: AccountState, data: number, ctx: TimerContext): void;
}

/** Returns the transactions that this server has voted yes on but has no outcome for. */
export const inDoubt = ({ prepared, outcomes }: Pick<AccountState, "prepared" | "outcomes">): string[] =>
  [...prepared.keys()].filter((transaction) => !outcomes.has(transaction)).toSorted();

/** Returns the balance if every in-doubt withdrawal commits. */
export function available({ config, prepared, outcomes }: AccountState): number {
  let balance = config.funds;
  for (const [transaction, change] of prepared) {
    const outcome = outcomes.get(transaction);
    if (outcome === "commit") balance += change;
    else if (outcome === undefined) balance += Math.min(0, change);
  }
  return balance;
}

const install = (base: AnyNode, { ask, ...messages }: Handlers): AnyNode => ({
  ...base,
  on: { ...base.on, ...messages },
  timers: { ...base.timers, ask: ask! },
});

const diagnose: InspectorFactory<InDoubtCode> = () => (invocation) => {
  const [before] = invocation.before;
  const [after] = invocation.after;
  const { server } = invocation;
  const decision = invocation.handler === "decision" ? invocation.before[1].body : undefined;
  const guessedTransaction = inDoubt(before).find(
    (id) => after.outcomes.has(id) && (id !== decision?.transaction || after.outcomes.get(id) !== decision.outcome),
  );
  if (guessedTransaction !== undefined) {
    return createSafetyClue(
      `${server} voted yes, then chose to ${String(after.outcomes.get(guessedTransaction))} in "${invocation.handler}" without that decision from the coordinator.`,
      { blame: blameChange("outcomes") },
    );
  }
  if (decision !== undefined) {
    if (!inDoubt(after).includes(decision.transaction)) return undefined;
    return createLivenessClue(
      `${server} received the decision to ${decision.outcome} but didn't record it in state.outcomes.`,
    );
  }
  if (invocation.handler === "prepare") {
    const { transaction, change } = invocation.before[1].body;
    if (before.prepared.has(transaction) || before.outcomes.has(transaction)) return undefined;
    const vote = findSentMessage(invocation, "vote")?.["vote"];
    const hasFunds = available(before) + Math.min(0, change) >= 0;
    const description = `${server} voted ${String(vote)} on a change of ${change} with ${available(before)} available.`;
    if (vote === undefined) return createLivenessClue(`${server} received "prepare" but didn't vote.`);
    if (vote !== "yes") return hasFunds ? createLivenessClue(description) : undefined;
    if (!hasFunds) return createSafetyClue(description);
    if (!after.prepared.has(transaction))
      return createSafetyClue(`${server} voted yes but didn't record the change in state.prepared.`);
    return invocation.timers.length > 0
      ? undefined
      : createLivenessClue(`${server} voted yes but didn't set a timer in case the decision was lost.`);
  }
  if (inDoubt(after).length === 0) return undefined;
  if (findSentMessage(invocation, "inquire") === undefined)
    return createLivenessClue(`${server} was still in doubt when its timer fired but didn't ask the coordinator.`);
  if (invocation.timers.length > 0) return undefined;
  return createLivenessClue(
    `${server} asked the coordinator but didn't set the timer again, so it never retried the lost request.`,
  );
};

export const inDoubtExercise: Exercise = {
  id: "in-doubt",
  system: "two-phase-commit",
  chapter: "physics/transactions-and-sagas",
  title: "In doubt",
  minutes: 45,
  question:
    "A transfer moves money between accounts on two servers. Each server votes, and the coordinator decides. This server aborts if it times out waiting for the decision, so money can leave one account and never reach the other. Change what it does while it waits.",
  headlines: {
    "split-outcome": ({ outcome }) =>
      outcome === "commit"
        ? "the transfer commits on {node} but aborts on {firstNode}."
        : "the transfer commits on {firstNode} but aborts on {node}.",
    "commit-without-decision": "{node} moves money for a transaction that wasn’t committed.",
    "false-abort": "a client is told that no money was moved, but {node} has moved it.",
    "false-commit": "a client is told that the money was moved, but it wasn’t.",
    "total-changed": "the accounts started with a total of {expected} and now have {sum}.",
    overdrawn: "the account on {node} is overdrawn, with a balance of {balance}.",
    "not-converged"(_, healed) {
      const node = healed.findLast(({ state }) => inDoubt(state as AccountState).length > 0);
      return node && `${node.name} still doesn’t know a transaction’s outcome {span} after the last fault.`;
    },
  },
  solved: "Both servers always reach the same outcome, and no money is lost.",
  hints: [
    "Once it votes yes, the server can’t decide on its own, because the other server may have already committed. Which server knows the decision?",
    'Instead of choosing an outcome, ask the coordinator: `ctx.send(ctx.nodes[0], { type: "inquire", transaction })`. It responds with the decision.',
    'The request or its response may be lost. As long as any transaction is in doubt, set the timer again: `ctx.timer("ask", state.config.askAfter)`.',
  ],
  explanation:
    "The handbook’s participant waits for the coordinator indefinitely. That’s the cost of two-phase commit: while the coordinator is down, in-doubt funds are blocked.",
  uses: [
    {
      name: "inDoubt(state)",
      description: "the transactions that this server has voted yes on but has no outcome for",
    },
    {
      name: "available(state)",
      description: "the balance if every in-doubt withdrawal commits",
    },
    {
      name: "state.prepared, state.outcomes",
      description: "two maps on disk, keyed by transaction: its balance change and its outcome",
    },
    {
      name: 'ctx.timer("ask", state.config.askAfter)',
      description: "runs `ask` after this delay. A crash clears the timer, and a restart sets it again",
    },
    { name: "ctx.nodes[0]", description: "the coordinator, which responds to `inquire` with its decision" },
  ],
  handlers: ["prepare", "decision", "ask"],
  helpers: { available, inDoubt },
  diagnose,
  install,
  testCases: [
    {
      title: "An acknowledged transfer doesn't move any money",
      scene: scene({ nodes: 5, calm: true, shown: [0, 200] }, call(10, "c1 transfer")),
      describeViolation({ history: [transfer], nodes: [, ...accounts] }) {
        const hasBalanceChanged = accounts.some(
          ({ state }) => available(state as AccountState) !== (state as AccountState).config.funds,
        );
        if (transfer?.output === "abort") return "a transfer is rejected, even though the account has enough money.";
        return transfer?.output === "commit" && !hasBalanceChanged
          ? "a client is told that the money was moved, but the balances didn’t change."
          : undefined;
      },
    },
    {
      title: "A participant asks for the decision only once",
      scene: scene(
        { nodes: 5, calm: true, settles: 4_000, shown: [0, 100] },
        call(10, "c1 transfer"),
        // Both the decision and the first inquiry are lost.
        cut([26, 90], "n1 n3 n4 n5 | n2"),
      ),
    },
    {
      title: "A participant ignores an abort decision",
      // Server 5 never receives the prepare, so the coordinator aborts.
      scene: scene(
        { nodes: 5, calm: true, settles: 4_000, shown: [0, 100] },
        call(10, "c1 transfer"),
        cut([12, 70], "n1 n2 n3 n4 | n5"),
      ),
    },
    {
      title: "A participant gives up during a long partition",
      scene: scene(
        { nodes: 5, calm: true, settles: 19_000, shown: [0, 15_100] },
        call(10, "c1 transfer"),
        cut([26, 15_000], "n1 n3 n4 n5 | n2"),
      ),
    },
  ],
};
