import type { Fault, Plan, System } from "@fieldbook/engine";
import { keyedRandom } from "@fieldbook/kernel";

/** An operator command with its target nodes and data. */
export type OperatorCommand = Pick<Extract<Fault, { kind: "operator" }>, "command" | "nodes" | "data">;

/** The maximum number of attempts to generate a command with a target. */
const maxDraws = 50;

/** Returns an example of each operator command for a cluster size. Deterministic. */
export const operatorCommands = ({ operator }: Pick<System, "operator">, nodes: number): readonly OperatorCommand[] =>
  operator.flatMap(({ command, draw }) => {
    const names = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
    for (let seed = 1; seed <= maxDraws; seed += 1) {
      const random = keyedRandom(seed);
      const generated = draw(
        { below: (bound, part) => random.below(bound, 0, part), unit: (part) => random.unit(0, part) },
        names,
      );
      if (generated !== undefined && generated.nodes.length > 0) return [{ command, ...generated }];
    }
    return [];
  });

/** Schedules the command once, a quarter of the way through the fault window. */
export function addedCommand(command: OperatorCommand, { healedAt }: Pick<Plan, "healedAt">): Fault {
  const at = Math.round(healedAt / 4);
  return { kind: "operator", at, until: at, ...command };
}
