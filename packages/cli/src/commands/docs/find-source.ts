import type { Environment } from "../../command-line.ts";
import { findEdition, parseSource } from "../../find-edition.ts";
import type { Source } from "../../find-edition.ts";

/** Returns the handbook that `fieldbook docs` reads. Unlike other commands, it can be pointed at a site. */
export function findSource(from: string | undefined, environment: Environment, cwd: string): Source | undefined {
  const named = from ?? environment["FIELDBOOK_DOCS"];
  if (named) return parseSource(named, from === undefined ? "FIELDBOOK_DOCS" : "--from", cwd);
  return findEdition(environment, cwd);
}
