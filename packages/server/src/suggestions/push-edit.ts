/**
 * Commits an accepted suggestion on top of the remote's branch, checks that the edition builds, and pushes it.
 *
 * Each commit names its post in a trailer. Every attempt starts by looking for that trailer, so repeating one after a
 * crash, a lost response, or a second click never applies the suggestion twice.
 */
import { isUserError, UserError } from "@fieldbook/kernel";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { readPublishedText } from "../anchors/published-text.ts";
import { hasBranchPerSuggestion } from "./accept-settings.ts";
import type { AcceptSettings } from "./accept-settings.ts";
import { loadEdits } from "./edit-planner.ts";
import type { ApplicableEdit } from "./edit-planner.ts";
import { EditionClone } from "./edition-clone.ts";
import { GitError } from "./git.ts";
import { hasText } from "./is-published.ts";

export interface PushSettings extends AcceptSettings {
  /** The served checkout. */
  readonly editionDir: string;
  /** The directory for the clone and its build. */
  readonly workDir: string;
  readonly publicUrl: string;
}

export interface AcceptedEdit extends Pick<ApplicableEdit, "edit" | "file" | "expected"> {
  readonly threadId: string;
  readonly postId: string;
}

/** The names for the commit. */
export interface Credit {
  readonly suggestedBy: string;
  readonly acceptedBy: string;
}

export type Outcome =
  | { readonly state: "pushed"; readonly commit: string; readonly branch: string; readonly warnings: readonly string[] }
  | { readonly state: "refused"; readonly reason: string; readonly output?: string };

/** How many times to start over because someone else pushed first. */
const maxAttempts = 3;

/** The build failed, or didn't have the change. */
class BuildFailure extends Error {}

/** Git removes punctuation from the ends of a name, and rejects one that's left empty. */
const toGitName = (name: string): string => (/[\p{L}\p{N}]/u.test(name) ? name : "Fieldbook user");

const formatTrailer = ({ postId }: AcceptedEdit): string => `Fieldbook-Post: ${postId}`;

function formatMessage(accepted: AcceptedEdit, { suggestedBy, acceptedBy }: Credit, publicUrl: string): string {
  const subject = `Apply a suggested edit to ${accepted.expected.chapter}`;
  const url = `${publicUrl}/threads/${accepted.threadId}/`;
  return `${subject}\n\nSuggested by ${suggestedBy}, and accepted by ${acceptedBy}.\n${url}\n\n${formatTrailer(accepted)}\n`;
}

async function checkBuild(
  clone: EditionClone,
  { expected }: AcceptedEdit,
  settings: PushSettings,
  signal: AbortSignal,
) {
  const siteDir = join(settings.workDir, "site");
  try {
    const warnings = await settings.build(clone.editionDir, siteDir, signal).catch((error: unknown) => {
      throw isUserError(error) ? new BuildFailure(error.message) : error;
    });
    const page = readPublishedText(siteDir)?.chapters.find(({ id }) => id === expected.chapter);
    if (page !== undefined && hasText(page, expected.text)) return warnings;
    throw new BuildFailure([`${expected.chapter} doesn't show the suggested text.`, ...warnings].join("\n"));
  } finally {
    rmSync(siteDir, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function findParent(clone: EditionClone, branch: string): Promise<string> {
  const { publishedBranch } = clone;
  const parent = (await clone.findTip(branch)) ?? (publishedBranch && (await clone.findTip(publishedBranch)));
  if (parent) return parent;
  throw new UserError(`The remote has no branch "${branch}", and the server's checkout isn't on one to start it from.`);
}

async function pushWithRetries(accepted: AcceptedEdit, credit: Credit, settings: PushSettings, signal: AbortSignal) {
  const { applyEdit } = await loadEdits();
  const clone = await EditionClone.open(join(settings.workDir, "clone"), settings.editionDir, signal);
  const branch = hasBranchPerSuggestion(settings) ? settings.branch + accepted.postId : settings.branch;
  let rejected: { readonly parent: string; readonly error: GitError } | undefined;
  for (let attempt = 1; ; attempt += 1) {
    await clone.fetch();
    const earlier = await clone.findCommit(formatTrailer(accepted));
    if (earlier !== undefined) return { commit: earlier, branch, warnings: [] };
    const parent = await findParent(clone, branch);
    // If the branch hasn't moved, the push didn't lose a race, so it would be rejected again.
    if (rejected !== undefined && (rejected.parent === parent || attempt > maxAttempts)) throw rejected.error;
    const text = await clone.readFile(parent, accepted.file);
    if (text === undefined)
      throw new UserError("The page's file has moved in Git, or isn't a regular UTF-8 file there.");
    const commit = await clone.commit({
      parent,
      files: applyEdit(accepted.edit, text),
      message: formatMessage(accepted, credit, settings.publicUrl),
      author: toGitName(credit.suggestedBy),
      committer: toGitName(credit.acceptedBy),
      // Only owners can see a user's own address.
      email: `noreply@${new URL(settings.publicUrl).hostname}`,
    });
    const warnings = await checkBuild(clone, accepted, settings, signal);
    try {
      await clone.push(commit, branch);
      return { commit, branch, warnings };
    } catch (error) {
      if (!(error instanceof GitError)) throw error;
      rejected = { parent, error };
    }
  }
}

/** @throws The signal's reason if it aborts, and any error that isn't about the edit or the repository. */
export async function pushEdit(
  accepted: AcceptedEdit,
  credit: Credit,
  settings: PushSettings,
  signal: AbortSignal,
): Promise<Outcome> {
  try {
    return { state: "pushed", ...(await pushWithRetries(accepted, credit, settings, signal)) };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof BuildFailure)
      return { state: "refused", reason: "The edition doesn't build with this change.", output: error.message };
    if (isUserError(error)) return { state: "refused", reason: error.message };
    if (!(error instanceof GitError)) throw error;
    // The clone itself may be what's broken.
    EditionClone.remove(join(settings.workDir, "clone"));
    return { state: "refused", reason: "Git reported an error.", output: error.message };
  }
}
