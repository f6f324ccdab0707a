import { expect, it } from "vitest";
import { nameInvocation, replayedCommands } from "./invocation.ts";
import { readOwnRecording } from "./recording.ts";

const { results, ...recording } = readOwnRecording();
const invocations = Object.entries(recording.invocations);

it("has a result for every invocation", () => {
  expect(new Set(Object.keys(results))).toEqual(new Set(invocations.map(([name]) => name)));
});

it.each(replayedCommands)("has a result of %s with numbers that isn't an error", (command) => {
  const own = invocations.filter(([, { args }]) => args[0] === command).map(([name]) => results[name]!);
  expect(own.some(({ exit, numbers = {} }) => exit !== 2 && Object.keys(numbers).length > 0)).toBe(true);
});

it("has unedited inputs, without the paths of a machine", () => {
  const invalid = invocations.filter(
    ([name, invocation]) =>
      name !== nameInvocation(invocation) ||
      /fieldbook-(?:cli|replay)-|\.\.\/shared\//.test(JSON.stringify(invocation)),
  );
  expect(invalid.map(([name]) => name)).toEqual([]);
});
