import { sameValue } from "@fieldbook/check";
import { nodeOf } from "../workload.ts";
import type { Workload } from "../workload.ts";
import { readAnswer, quoteValue, withSchemaCheck } from "./responses.ts";

export const echo: Workload = {
  name: "echo",
  description: "nodes echo each request",
  call(_settings, _turn, draws) {
    const text = `Please echo ${draws.below(128, 0)}`;
    return { f: "echo", input: text, body: { type: "echo", echo: text } };
  },
  complete: (_call, reply) => readAnswer(reply, "echo_ok", "echo"),
  properties: (settings) =>
    withSchemaCheck(settings, [
      {
        id: "same-text",
        description: "Every response has the same text as its request.",
        judge({ history }) {
          const mismatch = history.findIndex(
            ({ outcome, input, output }) => outcome === "ok" && !sameValue(input, output ?? null),
          );
          if (mismatch === -1) return { verdict: "holds", message: "Every response matches its request." };
          const { input, output, client } = history[mismatch]!;
          const message = `${nodeOf(settings, client)} responded to ${quoteValue(input)} with ${quoteValue(output)}.`;
          return { verdict: "violated", message, operations: [mismatch] };
        },
      },
    ]),
};
