/**
 * Commits an accepted suggestion on top of the remote's branch, checks the edition, and pushes it.
 *
 * Each commit names its request in a trailer. Every attempt starts by looking for that trailer, and then for the new
 * text, so repeating one after a crash, a lost response, or a second click never applies the suggestion twice.
 */
import { isUserError, UserError } from "@fieldbook/kernel";
import { getAcceptBranch } from "./accept-settings.ts";
import type { AcceptSettings } from "./accept-settings.ts";
import { checkBuild, CheckFailure } from "./check-build.ts";
import { loadEdits } from "./edit-planner.ts";
import type { ApplicableEdit } from "./edit-planner.ts";
import type { EditionClone } from "./edition-clone.ts";
import { GitError } from "./git.ts";
import { locateEdit } from "./locate-edit.ts";
import type { Destination } from "./locate-edit.ts";
import type { RemoteBranches } from "./remote-branches.ts";
import { findBase, formatBranchTrailer, isBlockedByReview } from "./review-branch.ts";
import type { Base } from "./review-branch.ts";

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

export interface PushRequest extends AcceptedEdit {
  /** Distinguishes this request from an earlier one for the same post. */
  readonly id: string;
  /** The trailer that shows that a commit already has this request, as after a crash. */
  readonly trailer: string;
}

/** The names for the commit. */
export interface Credit {
  readonly suggestedBy: string;
  readonly acceptedBy: string;
}

export interface PushContext {
  readonly settings: PushSettings;
  readonly remote: RemoteBranches;
  readonly signal: AbortSignal;
  /** Gets Git's and the build's output, which can have paths, user names, and a hook's messages, so it's never posted. */
  readonly log: (message: string) => void;
}

export type Outcome =
  | (Destination & {
      readonly state: "pushed";
      readonly commit: string;
      readonly warnings: readonly string[];
      /** Whether the check lacked some of the edition's files. */
      readonly hasSubmodules?: boolean;
    })
  | {
      readonly state: "refused";
      readonly reason: string;
      /** The problems that the build found in the edition's files. */
      readonly output?: string;
      /** Set if Git has the new text all the same, or the server couldn't find out. */
      readonly mayBeInGit?: boolean;
    };

/** How many times to start over because someone else pushed first. */
const maxAttempts = 3;

/** Git removes punctuation from the ends of a name, and rejects one that's left empty. */
const toGitName = (name: string): string => (/[\p{L}\p{N}]/u.test(name) ? name : "Fieldbook user");

export const formatPostTrailer = ({ postId }: Pick<PushRequest, "postId">): string => `Fieldbook-Post: ${postId}`;
export const formatRequestTrailer = ({ id }: Pick<PushRequest, "id">): string => `Fieldbook-Accept: ${id}`;

function formatMessage(request: PushRequest, { suggestedBy, acceptedBy }: Credit, publicUrl: string): string {
  const subject = `Apply a suggested edit to ${request.expected.chapter}`;
  const url = `${publicUrl}/threads/${request.threadId}/`;
  const trailers = `${formatPostTrailer(request)}\n${formatRequestTrailer(request)}`;
  return `${subject}\n\nSuggested by ${suggestedBy}, and accepted by ${acceptedBy}.\n${url}\n\n${trailers}\n`;
}

/** Returns the outcome if there's nothing left to push. */
async function findEarlierPush(clone: EditionClone, request: PushRequest, branch: string) {
  const [commit] = await clone.findCommits(request.trailer);
  if (commit !== undefined)
    return { state: "pushed", commit, branch, pulledBranch: clone.pulledBranch, warnings: [] } as const;
  const found = await locateEdit(clone, request, branch);
  if (found === undefined) return undefined;
  return { state: "refused", reason: `\`${found.branch}\` already has this text.`, mayBeInGit: true } as const;
}

/**
 * Returns the text to edit. If a post was changed from "5 s" to "9 s" after it was pushed, the branch has "5 s" where
 * the edit expects "3 s". So this undoes the post's own commits, unless something else has changed the file since.
 *
 * @param email The committer's address on Accept's commits.
 */
async function readTextToEdit(clone: EditionClone, request: PushRequest, tip: string, email: string): Promise<string> {
  const { canApplyEdit } = await loadEdits();
  const { edit, file } = request;
  const current = await clone.readFile(tip, file);
  if (current === undefined && (await clone.isInSubmodule(tip, file)))
    throw new UserError("The page is in a Git submodule, which Accept can't change. Edit it in its own repository.");
  if (current === undefined)
    throw new UserError(`\`${file}\` has moved in Git, or isn't a regular UTF-8 file there. Accept only edits UTF-8.`);
  const versions = [current];
  for (const commit of await clone.findCommits(formatPostTrailer(request), tip)) {
    // A commit that someone squashed or amended keeps the trailer, but can have other changes too.
    if ((await clone.readCommitterEmail(commit)) !== email) break;
    const previous = await clone.readFile(`${commit}^`, file);
    if (previous === undefined || versions.at(-1) !== (await clone.readFile(commit, file))) break;
    versions.push(previous);
  }
  // An edit that adds a line applies to every version. The editor's diff was against the served one.
  const applicable = versions.filter((text) => canApplyEdit(edit, text));
  const served = clone.readServedFile(file);
  return applicable.includes(served) ? served : (applicable[0] ?? current);
}

async function commitEdit(
  clone: EditionClone,
  request: PushRequest,
  base: Base,
  credit: Credit,
  settings: PushSettings,
) {
  const { applyEdit } = await loadEdits();
  const { edit, file } = request;
  await clone.assertNotInLfs(base.commit, edit.kind === "override" ? [file, edit.snapshot.file] : [file]);
  const identity = {
    author: toGitName(credit.suggestedBy),
    committer: toGitName(credit.acceptedBy),
    // Only owners can see a user's own address.
    email: `noreply@${new URL(settings.publicUrl).hostname}`,
  };
  const files = applyEdit(edit, await readTextToEdit(clone, request, base.commit, identity.email));
  const parent =
    base.squashed === undefined
      ? base.commit
      : await clone.catchUp(base.squashed, base.commit, { ...identity, author: identity.committer });
  const branchTrailer = base.isNewBranch ? `${formatBranchTrailer(getAcceptBranch(settings, request.postId))}\n` : "";
  const message = formatMessage(request, credit, settings.publicUrl) + branchTrailer;
  return clone.commit({ parent, files, message, ...identity });
}

const askOperator = "Ask the server's operator to check its log, and then accept it again.";

async function pushWithRetries(request: PushRequest, credit: Credit, context: PushContext): Promise<Outcome> {
  const { settings, remote, log } = context;
  const branch = getAcceptBranch(settings, request.postId);
  const logGitError = (error: unknown): undefined => {
    if (!(error instanceof GitError)) throw error;
    log(error.message);
  };
  let rejected: { readonly tip: string | undefined } | undefined;
  for (let attempt = 1; ; attempt += 1) {
    const clone = await remote.fetch().catch(logGitError);
    if (clone === undefined) {
      const problem =
        rejected === undefined
          ? "The server couldn't fetch the edition's repository. The Git host may be down, or the server may lack access."
          : "The server lost contact with the Git host while pushing, so it can't tell whether the edit arrived.";
      return { state: "refused", reason: `${problem} ${askOperator}`, mayBeInGit: rejected !== undefined };
    }
    const earlier = await findEarlierPush(clone, request, branch);
    if (earlier !== undefined) return earlier;
    const tip = await clone.findTip(branch);
    // If the branch hasn't moved, the push didn't lose a race, so it would be rejected again.
    if (rejected !== undefined && rejected.tip === tip) {
      const problem = `The push to \`${branch}\` failed. The branch may be protected, or the server's key may be read-only.`;
      return { state: "refused", reason: `${problem} ${askOperator}` };
    }
    if (attempt > maxAttempts)
      return { state: "refused", reason: `Other pushes to \`${branch}\` kept getting there first. Accept it again.` };
    const base = await findBase(clone, branch);
    const commit = await commitEdit(clone, request, base, credit, settings).catch(async (error: unknown) => {
      if (!isUserError(error) || !(await isBlockedByReview(clone, request, base))) throw error;
      throw new UserError(
        `This passage is different on \`${branch}\`. Merge that branch, or bring it up to date if it's already merged. Then accept it again.`,
      );
    });
    await clone.checkOut(commit);
    const warnings = await checkBuild(clone.editionDir, request.expected, context);
    const hasSubmodules = warnings.length > 0 && (await clone.listSubmodules(commit)).length > 0;
    try {
      await clone.push(commit, branch);
      return { state: "pushed", commit, branch, pulledBranch: clone.pulledBranch, warnings, hasSubmodules };
    } catch (error) {
      logGitError(error);
      rejected = { tip };
    }
  }
}

/** @throws The signal's reason if it aborts, and any error that isn't about the edit or the repository. */
export async function pushEdit(request: PushRequest, credit: Credit, context: PushContext): Promise<Outcome> {
  try {
    return await pushWithRetries(request, credit, context);
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof CheckFailure)
      return error.message === ""
        ? { state: "refused", reason: `The server couldn't build the edition to check it. ${askOperator}` }
        : { state: "refused", reason: "The edition doesn't build with this change.", output: error.message };
    if (isUserError(error)) return { state: "refused", reason: error.message };
    if (!(error instanceof GitError)) throw error;
    context.log(error.message);
    context.remote.discardClone();
    return { state: "refused", reason: `Git failed on the server. ${askOperator}` };
  } finally {
    context.remote.forgetResults();
  }
}
