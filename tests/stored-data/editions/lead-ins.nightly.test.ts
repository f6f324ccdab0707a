import { expect, it } from "vitest";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { toKey } from "./descent.ts";
import { findProblems, toBatches, variants } from "./override-targets.ts";
import { targets } from "./released-targets.ts";

shareResults();

/** Each of these blocks shares most of its words with a heading, or its links are forwarded to one. */
const keys = [
  "operate/measuring#b-a4ad038f72dd",
  "physics/crdts-and-working-offline#b-593350e8305a",
  "physics/durable-execution#b-a302f7cc2c1a",
  "physics/logs-and-queues#b-2b69eb4d7199",
  "physics/partitioning-and-rebalancing#b-1d1a6db771df",
];

it.each(variants)("never applies a paragraph's $action entry to a heading (pinned: $isPinned)", (variant) => {
  const listed = keys.map((key) => targets.find((target) => toKey(target) === key)!);
  expect(toBatches(listed, 1).flatMap((batch) => findProblems(batch, variant))).toEqual([]);
});
