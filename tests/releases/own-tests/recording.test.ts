import { expect, it } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { nameInvocation, replayedCommands } from "./invocation.ts";
import { mergeInvocations, readOwnRecordings } from "./recording.ts";

const recordings = readOwnRecordings();
const invocations = [...mergeInvocations(recordings)];

it("has the IDs that each release's `docs` listed (node tests/releases/record.ts)", () => {
  expect([...recordings].filter(([, { docsIds }]) => docsIds.length <= 500)).toEqual([]);
});

it("has this version's result for every invocation", () => {
  const { results } = recordings.get(manifest.version)!;
  expect(new Set(Object.keys(results))).toEqual(new Set(invocations.map(([name]) => name)));
});

it.each(replayedCommands)("has a result of %s with numbers that isn't an error", (command) => {
  const { results } = recordings.get(manifest.version)!;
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
