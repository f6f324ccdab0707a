import { readdirSync, readFileSync } from "node:fs";
import { readCounterexample, replayCounterexample } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";

/** Counterexamples written by the first release. Users still have files like these. */
const dir = new URL("testdata/0.1.0/", import.meta.url);
const files = readdirSync(dir).filter((name) => name.endsWith(".json"));

const reworded = new Map([
  ["n3 answers c2 with 9, which n3 of 3 holds.", "n3 responds to c2 with 9, which is stored by n3 out of 3 nodes."],
]);

it.each(files)("%s still fails the same way", (name) => {
  const saved = readCounterexample(readFileSync(new URL(name, dir), "utf8"));
  const { result, message } = replayCounterexample(findSystem(saved.system), saved, saved.code);
  expect(message).toContain("It still violates");
  // The message differs for nodes that are now compared with the correct one.
  if (result.property === saved.property) expect(result.message).toBe(reworded.get(saved.message) ?? saved.message);
});
