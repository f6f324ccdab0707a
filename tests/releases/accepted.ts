import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** A deliberate change since the latest release. The changelog has its upgrade step. */
interface AcceptedChange {
  /** What users gain from it. */
  readonly because: string;
  /** The differences that it causes, exactly as the tests print them, by case. */
  readonly cases: Readonly<Record<string, readonly string[]>>;
}

const file = join(import.meta.dirname, "testdata", "accepted.json");

export const accepted = JSON.parse(readFileSync(file, "utf8")) as readonly AcceptedChange[];

/** A new recording has every change. */
export const clearAccepted = (): void => writeFileSync(file, "[]\n");

export const listAcceptedDifferences = (caseName: string): string[] =>
  accepted.flatMap(({ cases }) => cases[caseName] ?? []);
