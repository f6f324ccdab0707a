import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * A bug to inject into a checker: the file, the correct expression, and the buggy one. If the expression isn't unique,
 * put it between « and » with enough context. If few histories expose the bug, add the seed of one that does, and tests
 * will start there.
 */
export type Mutant = readonly [file: string, original: string, mutated: string, seed?: number];

const source = fileURLToPath(new URL("..", import.meta.url));
// The copy must be inside the project for its files to load as ES modules.
const cache = fileURLToPath(new URL("../../../../../.cache/", import.meta.url));

/** A copy of the checkers with every mutant behind a switch, so that it's only loaded once. */
export class MutatedCheckers {
  readonly #dir: string;

  constructor(mutants: readonly Mutant[]) {
    mkdirSync(cache, { recursive: true });
    this.#dir = mkdtempSync(join(cache, "mutants-"));
    cpSync(source, this.#dir, { recursive: true, filter: (path) => !path.endsWith(".test.ts") });
    for (const [mutantIndex, [file, original, mutated]] of mutants.entries()) {
      const path = join(this.#dir, file);
      const text = readFileSync(path, "utf8");
      const [before = "", expression = "", after = ""] = original.includes("«")
        ? original.split(/[«»]/)
        : ["", original];
      const parts = text.split(before + expression + after);
      if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} matches for ${original}.`);
      const conditional = `(globalThis.checkerMutant === ${mutantIndex} ? (${mutated}) : (${expression}))`;
      writeFileSync(path, parts.join(before + conditional + after));
    }
  }

  load(file: string): Promise<unknown> {
    return import(join(this.#dir, file));
  }

  remove(): void {
    rmSync(this.#dir, { recursive: true });
  }
}

/** Runs a function with one mutant enabled. */
export function withMutant<Result>(mutant: number, fn: () => Result): Result {
  // oxlint-disable-next-line no-restricted-globals -- the copied files have nothing else in common
  const globals = globalThis as { checkerMutant?: number };
  globals.checkerMutant = mutant;
  try {
    return fn();
  } finally {
    delete globals.checkerMutant;
  }
}
