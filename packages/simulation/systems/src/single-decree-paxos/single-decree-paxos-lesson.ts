import { call, scene } from "@fieldbook/engine";
import { defineLesson } from "../lesson.ts";
import { createValueLabeler } from "../shared/value-labeler.ts";
import { toLessonCards } from "../shared/known-bug.ts";
import { singleDecreePaxosBugs } from "./single-decree-paxos-bugs.ts";
import type { PaxosRequest, PaxosState, ProposeReply } from "./single-decree-paxos.ts";

export const singleDecreePaxosLesson = defineLesson<PaxosState, PaxosRequest | ProposeReply>({
  system: "single-decree-paxos",
  intro: "Two clients propose different values at the same time, and five servers choose one. The choice is final.",
  legend:
    "A dashed letter is accepted, and a filled one is known to be chosen. The number is the highest proposal number a server has promised.",
  scene: scene({ nodes: 5, shown: [0, 130] }, call(20, "c1 propose n1"), call(24, "c2 propose n2")),
  steps: [
    {
      at: 0,
      title: "Two proposals",
      description:
        "One client proposes A, and another proposes B. Servers 1 and 2 send prepare requests numbered 5 and 6. Each needs three promises before it can propose a value.",
    },
    {
      at: 30,
      title: "The higher number wins",
      description:
        "Three servers have promised proposal 6 and will now reject proposal 5. But server 1 has already accepted A.",
    },
    {
      at: 38,
      title: "Server 2 adopts A",
      description:
        "Server 2 learns of A and proposes it instead of B. That's the key rule: a value that may have been chosen is never replaced.",
    },
    {
      at: 88,
      title: "A retry gets the same value",
      description: "Server 1 retries with proposal 10. It finds A everywhere, so both clients get the same value.",
    },
  ],
  mistakes: toLessonCards(singleDecreePaxosBugs),
  looks(history) {
    const getLabel = createValueLabeler(history, ({ input }) => input);
    const numbers: number[] = [0];
    const getTone = (number: number): number => {
      if (!numbers.includes(number)) numbers.push(number);
      return numbers.indexOf(number);
    };
    return {
      node({ promised, accepted, learned, attempt }) {
        const value = learned ?? accepted?.value;
        return {
          tone: getTone(promised),
          ...(promised === 0 ? {} : { description: `promised ${promised}` }),
          ...(attempt === null ? {} : { waits: true }),
          ...(value === undefined
            ? {}
            : {
                items: [
                  {
                    text: getLabel(value),
                    tone: getTone(accepted?.number ?? promised),
                    ...(learned === null ? { open: true } : {}),
                  },
                ],
              }),
        };
      },
      message(body) {
        if (body.type === "prepare") return { text: `${body.number}?`, tone: getTone(body.number) };
        if (body.type === "promise")
          return {
            text: body.accepted === null ? "yes" : `yes, ${getLabel(body.accepted.value)}`,
            tone: getTone(body.number),
          };
        if (body.type === "accept")
          return { text: getLabel(body.proposal.value), tone: getTone(body.proposal.number), item: true };
        return body.type === "rejected" ? { text: "no" } : undefined;
      },
      call: ({ input, output, outcome }) => ({
        asks: `proposes ${getLabel(input)}`,
        told: outcome === "ok" ? `${getLabel(output)} is chosen` : "no reply",
        marks: [getLabel(input), outcome === "ok" ? getLabel(output) : ""],
      }),
    };
  },
});
