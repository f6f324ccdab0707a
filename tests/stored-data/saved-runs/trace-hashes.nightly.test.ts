import { runSystem } from "@fieldbook/engine";
import { hashPlain } from "@fieldbook/kernel";
import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";
import hashes from "./trace-hashes.json" with { type: "json" };

const seeds = [1, 2, 3, 4, 5, 6];

// Saved runs hold these hashes. A violation without a code is hashed by its message, along with any label
// that it quotes. To reword one, give it a code and add its old text to the engine's former-wordings.ts.
it.each(Object.entries(hashes))("%s keeps the released trace hashes of its mutants", (id, released) => {
  const system = findSystem(id);
  const current = Object.keys(released).map((mutant) => [
    mutant,
    hashPlain(seeds.map((seed) => runSystem(system, { seed, mutant }).run.traceHash)),
  ]);
  expect(Object.fromEntries(current)).toEqual(released);
});
