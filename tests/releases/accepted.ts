import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { RenamedKeys } from "./compare.ts";

/** A deliberate change since the latest release. The changelog has its upgrade step. */
interface AcceptedChange {
  /** What users gain from it. */
  readonly because: string;
  /** The differences that it causes, exactly as the tests print them, by case. */
  readonly cases: Readonly<Record<string, readonly string[]>>;
}

/** An upgrade step from the changelog. Without it, these command lines would only compare an error. */
interface Upgrade {
  /** Arguments to append. */
  readonly add?: readonly string[];
  readonly remove?: string;
  readonly rename?: readonly [from: string, to: string];
  readonly cases: readonly string[];
}

const acceptedFile = join(import.meta.dirname, "testdata", "accepted.json");
const upgradesFile = join(import.meta.dirname, "testdata", "upgrades.json");
const renamedKeysFile = join(import.meta.dirname, "testdata", "renamed-keys.json");

export const accepted = JSON.parse(readFileSync(acceptedFile, "utf8")) as readonly AcceptedChange[];
export const upgrades = JSON.parse(readFileSync(upgradesFile, "utf8")) as readonly Upgrade[];
export const renamedKeys = JSON.parse(readFileSync(renamedKeysFile, "utf8")) as RenamedKeys;

/** A new recording has every change. */
export function clearAccepted(): void {
  for (const file of [acceptedFile, upgradesFile]) writeFileSync(file, "[]\n");
  writeFileSync(renamedKeysFile, "{}\n");
}

/** Returns a recorded command line as it is after its user has followed the changelog. */
export function upgradeArguments(caseName: string, args: readonly string[]): string[] {
  const steps = upgrades.filter(({ cases }) => cases.includes(caseName));
  return [
    ...args
      .filter((arg) => !steps.some(({ remove }) => remove === arg))
      .map((arg) => steps.find(({ rename }) => rename?.[0] === arg)?.rename?.[1] ?? arg),
    ...steps.flatMap(({ add = [] }) => add),
  ];
}

export const listAcceptedDifferences = (caseName: string): string[] =>
  accepted.flatMap(({ cases }) => cases[caseName] ?? []);
