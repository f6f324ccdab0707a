import { valueKey } from "@fieldbook/check";
import type { ValueKey } from "@fieldbook/check";
import { nodeOf } from "../workload.ts";
import type { Workload } from "../workload.ts";
import { readAnswer, quoteValue, withSchemaCheck } from "./responses.ts";

export const uniqueIds: Workload = {
  name: "unique-ids",
  description: "nodes generate globally unique IDs",
  call: () => ({ f: "generate", input: null, body: { type: "generate" } }),
  complete: (_call, reply) => readAnswer(reply, "generate_ok", "id"),
  properties: (settings) =>
    withSchemaCheck(settings, [
      {
        id: "no-id-twice",
        description: "No ID is generated twice.",
        judge({ history }) {
          const generated = new Map<ValueKey, number>();
          for (const [index, { outcome, output = null, client }] of history.entries()) {
            if (outcome !== "ok") continue;
            const first = generated.get(valueKey(output));
            if (first === undefined) {
              generated.set(valueKey(output), index);
              continue;
            }
            const firstNode = nodeOf(settings, history[first]!.client);
            const secondNode = nodeOf(settings, client);
            const detail =
              firstNode === secondNode
                ? `${firstNode} generated it twice`
                : `${firstNode} and ${secondNode} both generated it`;
            const message = `ID ${quoteValue(output)} isn't unique: ${detail}.`;
            return { verdict: "violated", message, operations: [first, index] };
          }
          return { verdict: "holds", message: `All ${generated.size} IDs are unique.` };
        },
      },
    ]),
};
