import type { EditionBook } from "@fieldbook/content";
import type { Claim } from "@fieldbook/lab";
import { placeOf } from "@fieldbook/lab/node";
import type { Environment } from "./command-line.ts";
import { findEdition } from "./find-edition.ts";
import { isUserError, UserError } from "./terminal.ts";

/** The exports of the book's claims module. */
type Book = Promise<{ readonly claims: readonly Claim[] }>;

/**
 * Loads the book's claims.
 *
 * @throws UserError that describes the problem in the book's files.
 */
export async function loadClaims(load: () => Book = () => import("@fieldbook/book")): Promise<readonly Claim[]> {
  try {
    return (await load()).claims;
  } catch (error) {
    if (isUserError(error)) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    const hint = /package 'fieldbook'|node_modules\/fieldbook\//.test(reason)
      ? '. In the book, import from "@fieldbook/lab"; see "Use it in a claim" in docs/reference/system-api.md'
      : "";
    throw new UserError(`Can't load the book: ${reason}${placeOf(error)}${hint}.`, { cause: error });
  }
}

/**
 * Loads the current edition, for its claims and checklists. A `.fieldbook.yaml` that names a site only redirects
 * queries, so that a service's repository can still run these checks offline.
 *
 * @throws ContentError if the edition is broken
 */
export async function loadLocalEdition(environment: Environment): Promise<EditionBook | undefined> {
  const source = findEdition(environment);
  if (source?.kind !== "edition") return undefined;
  const { readEditionBook, useShippedResults } = await import("@fieldbook/site/static");
  useShippedResults();
  return readEditionBook(source.location, await loadClaims());
}

/** Loads the claims with the current edition's numbers and additions, if there is one. */
export async function loadCurrentClaims(environment: Environment): Promise<readonly Claim[]> {
  const edition = await loadLocalEdition(environment);
  return edition === undefined ? loadClaims() : [...edition.claims.values()];
}
