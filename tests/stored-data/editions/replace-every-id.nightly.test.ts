import { describe, expect, it } from "vitest";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { findProblems, toBatches } from "./override-targets.ts";
import { targets } from "./released-targets.ts";

shareResults();

const batches = toBatches(targets, 10).map((batch, index) => ({ batch, index, version: batch[0]!.version }));

describe.each([true, false])("an edition that replaces released blocks (pinned: %s)", { retry: 0 }, (isPinned) => {
  it.each(batches)("only changes their descendants ($version, batch $index)", ({ batch }) => {
    expect(findProblems(batch, { action: "replace", isPinned })).toEqual([]);
  });
});
