import { expect, it } from "vitest";
import { add, createNormalizer, createRun, createStep } from "../checks/runs.fixture.ts";
import type { Step } from "../types.ts";
import { findPairState } from "./pair-state.ts";
import type { Service } from "./service.ts";

/** Reads `NAME`, or `NAME<SOURCE` for a request that refers to another's response. */
function parse(word: string): Step {
  const [name, source] = word.split("<");
  return createStep(`POST /${name}`, { name, body: source ? `{{${source}.response.body.$.id}}` : "" });
}

/** A shop in which "ship" needs "pay," and "pay" does nothing after "cancel" or a second time. */
function startingAfter(earlier: readonly Step[]): Service {
  const has = (wanted: string) => earlier.some(({ name }) => name === wanted);
  const run = createRun(has("cancel") || has("pay") ? add() : add(["payments", {}]), 200);
  const attempt = async () => ({ value: has("ship") && !has("pay") ? undefined : run });
  return {
    earlier,
    startingAfter,
    attempt,
    createScript() {},
    normalizer: createNormalizer(),
  } as unknown as Service;
}

it.each([
  ["a pay<a b last<b", "a b"],
  ["a pay<a user cart<user item<cart last<cart", "a user cart item"],
  ["a pay<a receipt<pay mail<receipt b last", "a b"],
  ["a pay<a ship<a b cancel<a c<b last<c", "a b c"],
  ["a pay<a receipt<pay last<receipt", undefined],
  ["a pay<a ship last<ship", undefined],
  ["a pay<a last", undefined],
])("in %s, overlaps pay and last after %s", async (file, expected) => {
  const steps = file.split(" ").map(parse);
  const service = startingAfter(steps.slice(0, -1));
  const subject = { service, step: steps.at(-1)!, once: createRun(add()), twice: undefined };
  const earlier = await findPairState(subject, steps[1]!, true);
  expect(earlier?.map(({ name }) => name).join(" ")).toBe(expected);
});
