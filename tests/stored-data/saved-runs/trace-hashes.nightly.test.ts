import { runSystem } from "@fieldbook/engine";
import { hashPlain } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import hashes from "./released-hashes.json" with { type: "json" };
import { findSystem } from "./systems.ts";

const seeds = [1, 2, 3, 4, 5, 6];

// The file was written by release fe077304. A violation without a code is hashed by its message, along with any label
// that it quotes. To reword one, give it a code and add its old text to released/former-wording.ts.
it.each(Object.entries(hashes))("%s keeps the released trace hashes of its mutants", (id, released) => {
  const system = findSystem(id);
  const current = Object.keys(released).map((mutant) => [
    mutant,
    hashPlain(seeds.map((seed) => runSystem(system, { seed, mutant }).run.traceHash)),
  ]);
  expect(Object.fromEntries(current)).toEqual(released);
});
