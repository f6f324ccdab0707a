import { createSettingReader, SettingsError } from "../settings.ts";
import type { Environment, SettingDescription } from "../settings.ts";

/**
 * Builds `published/text.json` in `siteDir` from a copy of the edition, and returns the warnings that the served site
 * doesn't have.
 *
 * @throws UserError with the build's output if it fails
 */
export type BuildEdition = (editionDir: string, siteDir: string, signal: AbortSignal) => Promise<readonly string[]>;

export interface AcceptSettings {
  /** The branch to push to. If it ends in "/", it's the prefix for one branch per suggestion. */
  readonly branch: string;
  readonly build: BuildEdition;
}

/** Returns the branch that a post's suggestion is pushed to. */
export const getAcceptBranch = ({ branch }: AcceptSettings, postId: string): string =>
  branch.endsWith("/") ? branch + postId : branch;

export const acceptSettingDescriptions: readonly SettingDescription[] = [
  {
    name: "FIELDBOOK_ACCEPT_BRANCH",
    meaning: "Branch for accepted suggestions, such as `main` or `review`, or a prefix such as `edits/`.",
    fallback: "no Accept button",
  },
];

const isBranchPart = (part: string): boolean => /^\w[\w.+-]*$/.test(part) && !/\.\.|\.$|\.lock$|^HEAD$/.test(part);

/** @throws SettingsError */
export function readAcceptBranch(environment: Environment): string | undefined {
  const branch = createSettingReader(environment)("FIELDBOOK_ACCEPT_BRANCH");
  if (branch === undefined) return undefined;
  if (!branch.startsWith("refs/") && branch.replace(/\/$/, "").split("/").every(isBranchPart)) return branch;
  throw new SettingsError(
    `FIELDBOOK_ACCEPT_BRANCH: expected a branch such as main, or a prefix such as edits/; got "${branch}".`,
  );
}
