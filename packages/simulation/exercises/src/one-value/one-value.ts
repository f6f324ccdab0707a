import { call, crash, cut, cutOneWay, scene } from "@fieldbook/engine";
import type { AnyNode } from "@fieldbook/engine";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { CallContext, InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { instrumentObject } from "../instrument.ts";
import { validateResult } from "../with-code.ts";
import { blameChange, blameRead } from "../blame.ts";

export interface Proposal {
  readonly number: number;
  readonly value: number;
}

export interface AcceptorState {
  /** On disk: the highest number that this server has promised. */
  promised: number;
  /** On disk: the last proposal that it accepted. */
  accepted: Proposal | null;
  [field: string]: unknown;
}

export interface OneValueCode {
  prepare(state: AcceptorState, message: Received<{ readonly number: number }>, ctx: ExerciseContext): void;
  accept(state: AcceptorState, message: Received<{ readonly proposal: Proposal }>, ctx: ExerciseContext): void;
  choose(preferred: number, accepted: readonly Proposal[]): number;
}

/** A proposer's attempt in progress. */
interface Attempt {
  readonly wish: number;
  readonly number: number;
  readonly promisedBy: Set<string>;
  highest: Proposal | null;
  proposal: Proposal | null;
  readonly acceptedBy: Set<string>;
  /** The accepted proposals reported in the promises for this number. */
  told?: { readonly number: number; readonly accepted: Proposal[] };
}

function install(base: AnyNode, { choose, ...messages }: Handlers): AnyNode {
  const chooseValue: OneValueCode["choose"] = (...args) => {
    const value = (choose as unknown as OneValueCode["choose"])(...args);
    return validateResult("choose", value, typeof value === "number", "a number");
  };
  const promise: AnyNode["on"][string] = (rawState, message, ctx) => {
    const state = rawState as AcceptorState & { readonly attempt: Attempt | null };
    const { attempt } = state;
    const { number, accepted } = message.body as unknown as { number: number; accepted: Proposal | null };
    if (attempt === null || attempt.number !== number || attempt.proposal !== null) return;
    if (attempt.told?.number !== number) {
      attempt.told = { number, accepted: attempt.highest === null ? [] : [attempt.highest] };
    }
    if (accepted !== null && !attempt.promisedBy.has(message.src)) attempt.told.accepted.push(accepted);
    attempt.promisedBy.add(message.src);
    if (2 * attempt.promisedBy.size <= ctx.nodes.length) return;
    // The proposer honors its own promises.
    if (number < Math.max(state.promised, state.accepted?.number ?? 0)) return;
    attempt.proposal = { number, value: chooseValue(attempt.wish, [...attempt.told.accepted]) };
    state.accepted = attempt.proposal;
    attempt.acceptedBy.clear();
    attempt.acceptedBy.add(ctx.self);
    const body = { type: "accept", proposal: attempt.proposal };
    ctx.broadcast(body);
  };
  /** Sends a rejection with the conflicting number if the reader's code doesn't respond. */
  const rejectIfSilent = (handler: Handlers[string]): AnyNode["on"][string] => {
    let isSent = false;
    // A server keeps the same context for all of its events.
    const contexts = new WeakMap<object, object>();
    return (rawState, message, ctx) => {
      const state = rawState as AcceptorState;
      const instrumentedCtx = contexts.get(ctx) ?? instrumentObject("ctx", ctx, { onSend: () => (isSent = true) });
      contexts.set(ctx, instrumentedCtx);
      isSent = false;
      handler(state, message, instrumentedCtx);
      const promised = Math.max(state.promised, state.accepted?.number ?? 0);
      const rejection = { type: "rejected", promised };
      if (!isSent) ctx.send(message.src, rejection);
    };
  };
  const { prepare, accept } = messages;
  return {
    ...base,
    on: { ...base.on, prepare: rejectIfSilent(prepare!), accept: rejectIfSilent(accept!), promise },
  };
}

const diagnose: InspectorFactory<OneValueCode> = () => {
  /** The highest number that each server has promised or accepted, regardless of what the reader's code stores. */
  const promises = new Map<string, number>();
  const promiseCalls = new Map<string, CallContext>();
  return (invocation) => {
    const { server } = invocation;
    if (invocation.handler === "choose") {
      const [preferred, accepted] = invocation.before;
      const highest = accepted.toSorted((a, b) => b.number - a.number)[0];
      if (invocation.result === (highest?.value ?? preferred)) return undefined;
      const evidence =
        highest === undefined
          ? `saw no accepted proposals and wanted to propose ${preferred}`
          : `saw that the highest accepted proposal was ${highest.number} (value ${highest.value})`;
      return createSafetyClue(`${server} ${evidence}, but "choose" returned ${invocation.result}.`);
    }
    const [before] = invocation.before;
    const number =
      invocation.handler === "prepare" ? invocation.before[1].body.number : invocation.before[1].body.proposal.number;
    const promised = Math.max(promises.get(server) ?? 0, before.promised, before.accepted?.number ?? 0);
    const reply = findSentMessage(invocation, invocation.handler === "prepare" ? "promise" : "accepted");
    if (reply === undefined) {
      if (number < promised || (invocation.handler === "prepare" && number === promised)) return undefined;
      return createLivenessClue(
        `${server} rejected "${invocation.handler}" for proposal ${number} even though it hadn't promised a higher number.`,
      );
    }
    if (number > (promises.get(server) ?? 0)) promiseCalls.set(server, invocation);
    promises.set(server, Math.max(promised, number));
    if (invocation.handler === "prepare") {
      if (before.accepted !== null && JSON.stringify(reply["accepted"]) !== JSON.stringify(before.accepted)) {
        return createSafetyClue(
          `${server} had accepted proposal ${before.accepted.number} but left it out of its promise for ${number}.`,
        );
      }
      if (invocation.after[0].promised >= before.promised) return undefined;
      return createSafetyClue(`${server} had promised ${before.promised}, then lowered its promise to ${number}.`, {
        blame: blameChange("promised"),
      });
    }
    if (number < promised) {
      const origin = {
        call: promiseCalls.get(server)!,
        title: "The promise",
        message: `${server} agrees to proposal ${promises.get(server)!}.`,
      };
      const reason = before.promised < promised ? ` state.promised was still ${before.promised}.` : "";
      return createSafetyClue(
        `${server} accepted proposal ${number} after it had promised or accepted ${promised}.${reason}`,
        { origin, culprit: reason === "" ? invocation : origin.call, blame: blameChange("accepted") },
      );
    }
    if (invocation.after[0].accepted?.number === number) return undefined;
    return createSafetyClue(`${server} acknowledged proposal ${number} but didn't store it in state.accepted.`, {
      blame: blameRead("accepted"),
    });
  };
};

export const oneValue: Exercise = {
  id: "one-value",
  system: "single-decree-paxos",
  chapter: "physics/consensus",
  title: "One value forever",
  minutes: 60,
  question:
    "Five servers agree on the winner of an auction. Any of them can propose a winner, and a value is chosen once a majority accepts it. These servers accept every proposal, so two clients get different winners. Change the three functions so that all clients get the same winner.",
  describeViolation: (responses) =>
    responses.includes(" is chosen")
      ? "one client gets a winner that nobody proposed."
      : `one client is told that ${responses.join(", and another that ")}.`,
  solved: "All clients get the same winner, no matter who proposes or what fails.",
  hints: [
    "Proposals are numbered, and a proposer starts by asking the others to prepare. A server that has promised a number must reject lower ones, in both `prepare` and `accept`.",
    "A majority may have already accepted an older proposal, which makes its value final. The promises tell the proposer what the others have accepted. If they report anything, it can’t propose its own value.",
    "Of the proposals in the promises, only the highest-numbered one could have been chosen, so use its value. Accepting a proposal also counts as a promise, so the server must remember its number.",
  ],
  explanation:
    "This is Paxos. Any two majorities overlap, so a proposer that hears from a majority learns of any value that may have been chosen and proposes it again.",
  uses: [
    { name: "state.promised", description: "on disk: the highest number that this server has promised, starting at 0" },
    { name: "state.accepted", description: "on disk: the last proposal it accepted, `{ number, value }`, or `null`" },
    {
      name: "preferred, accepted",
      description:
        "in `choose`: this server’s preferred value, and the proposals reported in the promises. Return a value, not a proposal",
    },
    {
      name: "ctx.send(src, { type, number })",
      description:
        "responds with `promise` or `accepted`. If you send nothing, the proposer is rejected and tries a higher number",
    },
  ],
  handlers: ["prepare", "accept", "choose"],
  helpers: {},
  diagnose,
  install,
  testCases: [
    {
      title: "An older proposal replaces the chosen value",
      // Only server 1 accepts the first proposal, and servers 2 and 3 accept the second. Then server 3 sees both.
      scene: scene(
        { nodes: 3, calm: true, shown: [0, 400] },
        { ...call(10, "c1 propose n1"), fits: (value) => Number(value) > 0 },
        call(40, "c2 propose n2"),
        call(120, "c3 propose n3"),
        cutOneWay([22, 110], "n1 > n2 n3"),
        cut([26, 110], "n1 | n2 n3"),
        cutOneWay([62, 300], "n2 > n3"),
        crash([68, 1_000], "n2"),
      ),
    },
    {
      title: "A server keeps the first proposal it accepted",
      // Only server 1 has the first proposal, and it acknowledges the second to server 3. Then server 2 sees only
      // the first.
      scene: scene(
        { nodes: 3, calm: true, shown: [0, 300] },
        call(10, "c1 propose n1"),
        call(70, "c2 propose n3"),
        call(120, "c3 propose n2"),
        cutOneWay([22, 30], "n1 > n2 n3"),
        crash([30, 84], "n1"),
        cut([86, 400], "n2 | n3"),
      ),
    },
  ],
};
