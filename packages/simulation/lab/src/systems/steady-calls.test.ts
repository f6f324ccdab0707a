import { systems } from "@fieldbook/systems";
import { expect, it } from "vitest";
import { scenario } from "./scenario.ts";

const checkLinearizability = (
  id: string,
  calls: { readonly writes?: number; readonly keys?: number },
): string | undefined => {
  const system = systems.find((candidate) => candidate.id === id)!;
  const { verdicts } = scenario({
    id: "steady",
    title: "",
    summary: "",
    system,
    parameters: {},
    properties: ["linearizable"],
    setup: () => ({
      nodes: system.nodes.default,
      clients: 3,
      calls: { pause: 20_000, timeout: 500_000, ...calls },
      duration: 3_000_000,
    }),
  }).run({}, 1);
  return verdicts["linearizable"]?.verdict;
};
const listSystemsWith = (registers: true | "many"): readonly string[] =>
  systems.filter(({ measures }) => measures.registers === registers).map(({ id }) => id);

it.each(listSystemsWith("many"))("%s supports multiple registers", (id) => {
  expect(checkLinearizability(id, { writes: 50, keys: 100 })).toBe("holds");
});

it.each(listSystemsWith(true))("%s has one register, and rejects a scenario with more", (id) => {
  expect(checkLinearizability(id, { writes: 50 })).toBe("holds");
  expect(() => checkLinearizability(id, { writes: 50, keys: 100 })).toThrow(
    `"${id}" doesn't have multiple registers: omit \`keys\`.`,
  );
});

it("rejects `keys` without `writes`, because the system's workload chooses its own keys", () => {
  expect(() => checkLinearizability("raft", { keys: 100 })).toThrow("`keys` requires `writes`");
});
