import type { AnyNode } from "@fieldbook/engine";
import { createLivenessClue, createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import { validateResult } from "../with-code.ts";

/** A chat message. */
export interface ChatMessage {
  /** The sender's index. */
  readonly sender: number;
  /** How many messages from each member the sender had seen, including this one. */
  readonly seen: readonly number[];
}

export interface AnswerBeforeQuestionCode {
  mayShow(shown: readonly number[], message: ChatMessage): boolean;
}

interface Item {
  readonly sender: number;
  readonly vector: readonly number[];
}

/** A member's state. */
interface Member {
  vector: readonly number[];
  readonly delivered: Item[];
  waiting: Item[];
}

const getSequenceNumber = ({ sender, vector }: Item): number => vector[sender]!;

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const canDeliver: AnswerBeforeQuestionCode["mayShow"] = (...args) => {
    const result = (readerHandlers as unknown as AnswerBeforeQuestionCode).mayShow(...args);
    return validateResult("mayShow", result, typeof result === "boolean", "true or false");
  };
  const receive = (state: Member, item: Item): void => {
    const isDuplicate = [...state.delivered, ...state.waiting].some(
      (other) => other.sender === item.sender && getSequenceNumber(other) === getSequenceNumber(item),
    );
    if (isDuplicate) return;
    state.waiting.push(item);
    const findDeliverable = (): Item | undefined =>
      state.waiting.find(({ sender, vector }) => canDeliver([...state.vector], { sender, seen: [...vector] }));
    for (let ready = findDeliverable(); ready !== undefined; ready = findDeliverable()) {
      const current = ready;
      state.waiting = state.waiting.filter((other) => other !== current);
      state.delivered.push(current);
      state.vector = state.vector.map((count, member) => (member === current.sender ? count + 1 : count));
    }
  };
  return {
    ...base,
    on: {
      ...base.on,
      item: (state, message) => receive(state as Member, (message.body as unknown as { readonly item: Item }).item),
      missing(state, message) {
        for (const item of (message.body as unknown as { readonly items: readonly Item[] }).items) {
          receive(state as Member, item);
        }
      },
    },
  };
}

const diagnose: InspectorFactory<AnswerBeforeQuestionCode> =
  () =>
  ({ server, before: [shown, { sender, seen }], result }) => {
    const missingMember = seen.findIndex((count, member) => count - (member === sender ? 1 : 0) > (shown[member] ?? 0));
    const description = `On ${server}, "mayShow" returned ${result} for shown = [${shown.join(", ")}] and a message from member ${sender} with seen = [${seen.join(", ")}].`;
    if (missingMember < 0)
      return result ? undefined : createLivenessClue(`${description} Everything it depends on had already been shown.`);
    return result
      ? createSafetyClue(`${description} An earlier message from member ${missingMember} hadn't been shown yet.`)
      : undefined;
  };

export const answerBeforeQuestion: Exercise = {
  id: "answer-before-question",
  system: "causal-broadcast",
  chapter: "physics/time-and-order",
  title: "The answer before the question",
  minutes: 30,
  question:
    "A chat app shows messages as they arrive. Alice asks a question and Bob answers it, but Carol sees the answer first because Alice’s message is delayed. Change the rule for when a message can be shown.",
  headlines: {
    "delivered-too-early":
      "{node} shows message {message} before message {missing}, even though the author of {message} had already seen {missing}.",
    "not-converged": "some messages are never shown. They’re still waiting {span} after the last fault.",
  },
  solved: "Nobody sees an answer before its question.",
  hints: [
    "Bob saw the question before he wrote his answer. `message.seen` is a vector clock: it counts how many messages from each member the sender had seen.",
    "Compare `message.seen` with `shown`, member by member. Everything the sender had seen must already be shown here too.",
    "The sender’s own entry includes this message, so it must be exactly one more than what’s been shown.",
  ],
  explanation:
    "This is causal ordering with vector clocks. It doesn’t order concurrent messages, so two members may see those in different orders.",
  uses: [
    { name: "shown[member]", description: "the number of messages from this member that this server has shown" },
    {
      name: "message.seen[member]",
      description:
        "the number of messages from this member that the sender had seen. The sender’s own count includes this message",
    },
    { name: "message.sender", description: "the sender’s index" },
  ],
  handlers: ["mayShow"],
  helpers: {},
  diagnose,
  install,
};
