/**
 * Pushes accepted suggestions one at a time, and posts each outcome in its thread.
 *
 * A build takes too long to hold a request open, so each one waits in a file, which also lets a restart finish it.
 * These files aren't backed up. Git has everything that was pushed, and the thread has everything else.
 */
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { isAtLeast, suggestionsAuthor } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { findActor } from "../accounts/find-actor.ts";
import { BackgroundJob } from "../background-job.ts";
import type { Store } from "../data/store.ts";
import { readPost } from "../threads/read-threads.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { reply } from "../threads/write-threads.ts";
import { resultOpenings } from "./accept-result.ts";
import { hasBranchPerSuggestion } from "./accept-settings.ts";
import { pushEdit } from "./push-edit.ts";
import type { AcceptedEdit, Outcome, PushSettings } from "./push-edit.ts";

interface PendingEdit extends AcceptedEdit {
  /** Distinguishes this request from an earlier one for the same post that was refused. */
  readonly id: string;
  readonly editorId: string;
  readonly acceptedAt: number;
}

export type AcceptState = "pending" | "pushed";

const maxOutputLength = 4_000;

/** Indents a program's output as a code block. Unlike a fence, nothing in the output can close that. */
const formatOutput = (output: string): string =>
  output
    .slice(0, maxOutputLength)
    .replaceAll(/\p{Cc}/gu, "\n")
    .replaceAll(/^/gm, "    ");

function describeOutcome(outcome: Outcome, isForReview: boolean): string {
  if (outcome.state === "refused") {
    const output = outcome.output === undefined ? "" : `\n\n${formatOutput(outcome.output)}`;
    return `${resultOpenings.refused}${outcome.reason}${output}`;
  }
  const { commit, branch, warnings } = outcome;
  const next = isForReview ? "once that branch is merged and pulled" : "once the server pulls it";
  const notes =
    warnings.length === 0
      ? ""
      : `\n\nThat branch builds with warnings that the published site doesn't have, from this edit or an earlier one:\n\n${formatOutput(warnings.join("\n"))}`;
  return `${resultOpenings.pushed}${branch}\` as \`${commit.slice(0, 10)}\`. The page changes ${next}.${notes}`;
}

const isNotFound = (error: unknown): boolean => error instanceof ThreadError && error.problem === "not-found";

export class AcceptQueue {
  readonly #store: Store;
  readonly #settings: PushSettings;
  readonly #onError: (error: unknown) => void;
  readonly #job: BackgroundJob;
  readonly #stopped = new AbortController();

  /** Only one process may use `settings.workDir`. */
  constructor(store: Store, settings: PushSettings, onError: (error: unknown) => void) {
    this.#store = store;
    this.#settings = settings;
    this.#onError = onError;
    this.#job = new BackgroundJob(() => this.#pushAll(), onError);
    // A crash can leave Git's lock files, or half of a build.
    for (const name of ["clone", "site"]) rmSync(join(settings.workDir, name), { recursive: true, force: true });
    for (const state of ["pending", "pushed"]) mkdirSync(join(settings.workDir, state), { recursive: true });
  }

  /** Pushes whatever is waiting. Resolves after that attempt, even if it failed. */
  run(): Promise<void> {
    return this.#job.run();
  }

  /** Interrupts the current push. The next start finishes it. */
  stop(): Promise<void> {
    this.#stopped.abort();
    return this.#job.stop();
  }

  getState(postId: string): AcceptState | undefined {
    return (["pending", "pushed"] as const).find((state) => existsSync(this.#getStateFile(state, postId)));
  }

  /** Does nothing if the post has already been accepted. */
  add(accepted: AcceptedEdit, editor: Actor): void {
    if (this.getState(accepted.postId) !== undefined) return;
    const pending: PendingEdit = { ...accepted, id: randomUUID(), editorId: editor.id, acceptedAt: this.#store.now() };
    const temporary = join(this.#settings.workDir, "incoming");
    writeFileSync(temporary, JSON.stringify(pending), { flush: true });
    renameSync(temporary, this.#getStateFile("pending", accepted.postId));
    void this.run();
  }

  #getStateFile(state: AcceptState, postId: string): string {
    return join(this.#settings.workDir, state, postId);
  }

  async #pushAll(): Promise<void> {
    const waiting = readdirSync(join(this.#settings.workDir, "pending"))
      .map((postId) => JSON.parse(readFileSync(this.#getStateFile("pending", postId), "utf8")) as PendingEdit)
      .toSorted((a, b) => a.acceptedAt - b.acceptedAt);
    for (const pending of waiting) {
      try {
        await this.#finish(pending);
      } catch (error) {
        if (this.#stopped.signal.aborted) return;
        // A thread that has been deleted needs neither the edit nor its outcome.
        if (!isNotFound(error)) throw error;
      }
      rmSync(this.#getStateFile("pending", pending.postId));
    }
  }

  async #finish(pending: PendingEdit): Promise<void> {
    const user = await findActor(getAccountDatabase(this.#store), pending.editorId);
    const editor = isAtLeast(user, "editor") ? user : undefined;
    const outcome = await this.#push(pending, editor);
    if (outcome.state === "pushed") writeFileSync(this.#getStateFile("pushed", pending.postId), "");
    const body = describeOutcome(outcome, hasBranchPerSuggestion(this.#settings));
    await reply(
      this.#store,
      editor ?? suggestionsAuthor,
      pending.threadId,
      body,
      `${pending.id} ${outcome.state}`,
    ).catch((error: unknown) => {
      // Before a crash, this outcome was already posted, with other details.
      if (!(error instanceof ThreadError && error.problem === "key-taken")) throw error;
    });
  }

  async #push(pending: PendingEdit, editor: Actor | undefined): Promise<Outcome> {
    const post = await readPost(this.#store.db, pending.postId);
    if (editor === undefined) return { state: "refused", reason: "The user who accepted it is no longer an editor." };
    if (post.deletedAt !== null) return { state: "refused", reason: "Its post was deleted before it was pushed." };
    const credit = { suggestedBy: post.author.name, acceptedBy: editor.name };
    const { signal } = this.#stopped;
    return pushEdit(pending, credit, this.#settings, signal).catch((error: unknown): Outcome => {
      signal.throwIfAborted();
      this.#onError(error);
      return { state: "refused", reason: "The server failed unexpectedly, and its log has the cause." };
    });
  }
}
