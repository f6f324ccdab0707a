/**
 * Pushes accepted suggestions one at a time, and posts each outcome in its thread.
 *
 * That takes too long to hold a request open, so each one waits in `pending/POST`, which also lets a restart finish it.
 * `pushed/POST` then marks the post as one to look for in Git, where a force push may since have removed it.
 * These files aren't backed up. Git has everything that was pushed, and the thread has everything else.
 */
import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { isAtLeast } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { findActor } from "../accounts/find-actor.ts";
import { BackgroundJob } from "../background-job.ts";
import type { Store } from "../data/store.ts";
import { readPost } from "../threads/read-threads.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { getAcceptBranch } from "./accept-settings.ts";
import { GitError } from "./git.ts";
import type { FileEdit } from "./locate-edit.ts";
import { postOutcome } from "./post-outcome.ts";
import { formatRequestTrailer, pushEdit } from "./push-edit.ts";
import type { AcceptedEdit, Outcome, PushSettings } from "./push-edit.ts";
import { readAcceptedAt, readPendingEdit } from "./queue-files.ts";
import type { PendingEdit } from "./queue-files.ts";
import { RemoteBranches } from "./remote-branches.ts";
import type { EditStatus } from "./remote-branches.ts";

export type AcceptState = "pending" | "pushed";

const fetchIntervalMs = 60_000;

const isNotFound = (error: unknown): boolean => error instanceof ThreadError && error.problem === "not-found";

export class AcceptQueue {
  readonly #store: Store;
  readonly #settings: PushSettings;
  readonly #onError: (error: unknown) => void;
  readonly #job: BackgroundJob;
  readonly #remote: RemoteBranches;
  readonly #stopped = new AbortController();
  /** An outage is logged once, not every minute. */
  #isFetchFailing = false;

  /** Only one process may use `settings.workDir`. */
  constructor(store: Store, settings: PushSettings, onError: (error: unknown) => void) {
    const { workDir, editionDir } = settings;
    this.#store = store;
    this.#settings = settings;
    this.#onError = onError;
    this.#job = new BackgroundJob(() => this.#pushAll().then(() => this.#watchPushed()), onError, fetchIntervalMs);
    this.#remote = new RemoteBranches(join(workDir, "clone"), editionDir, this.#stopped.signal, onError);
    // A crash can leave Git's lock files, or half of a build.
    this.#remote.discardClone();
    rmSync(join(workDir, "site"), { recursive: true, force: true, maxRetries: 3 });
    for (const state of ["pending", "pushed"]) mkdirSync(join(workDir, state), { recursive: true });
  }

  /** Pushes whatever is waiting, and checks on earlier pushes. Resolves after that attempt, even if it failed. */
  run(): Promise<void> {
    return this.#job.run();
  }

  /** Interrupts the current push. The next start finishes it. */
  stop(): Promise<void> {
    this.#stopped.abort();
    return this.#job.stop();
  }

  /** "Pushed" only means that some version of the post was. `getStatus` says whether Git has this one. */
  getState(postId: string): AcceptState | undefined {
    return (["pending", "pushed"] as const).find((state) => existsSync(this.#getStateFile(state, postId)));
  }

  /** Returns when a pushed post was last accepted. */
  getAcceptedAt(postId: string): number {
    return readAcceptedAt(this.#getStateFile("pushed", postId));
  }

  getStatus(postId: string, edit: FileEdit): Promise<EditStatus> {
    return this.#remote.getStatus(edit, getAcceptBranch(this.#settings, postId));
  }

  /** Does nothing if the post is already waiting. */
  add(accepted: AcceptedEdit, editor: Actor): void {
    if (this.getState(accepted.postId) === "pending") return;
    const id = randomUUID();
    const request = { ...accepted, id, trailer: formatRequestTrailer({ id }) };
    const pending: PendingEdit = { ...request, editorId: editor.id, acceptedAt: this.#store.now() };
    // Every file in the "pending" directory is read as an edit.
    const tempPath = join(this.#settings.workDir, "incoming");
    writeFileAtomically(this.#getStateFile("pending", accepted.postId), JSON.stringify(pending), { tempPath });
    void this.run();
  }

  #getStateFile(state: AcceptState, postId: string): string {
    return join(this.#settings.workDir, state, postId);
  }

  async #pushAll(): Promise<void> {
    const waiting = readdirSync(join(this.#settings.workDir, "pending"))
      .map((postId) => readPendingEdit(this.#getStateFile("pending", postId)))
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

  /** Fetches the branches, as long as an open thread reports on a push. */
  async #watchPushed(): Promise<void> {
    const { signal } = this.#stopped;
    const pushed = new Set(readdirSync(join(this.#settings.workDir, "pushed")));
    if (signal.aborted || pushed.size === 0) return;
    const posts = await this.#store.db
      .selectFrom("post")
      .innerJoin("thread", "thread.id", "post.thread_id")
      .select("post.id")
      .where("thread.state", "=", "open")
      .where("post.body", "like", "%```suggestion%")
      .execute();
    if (!posts.some(({ id }) => pushed.has(id))) return;
    try {
      await this.#remote.fetch();
      this.#isFetchFailing = false;
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof GitError)) throw error;
      if (!this.#isFetchFailing) this.#onError(`Can't check on accepted edits: ${error.message}`);
      this.#isFetchFailing = true;
    }
  }

  async #finish(pending: PendingEdit): Promise<void> {
    const user = await findActor(getAccountDatabase(this.#store), pending.editorId);
    const outcome = await this.#push(pending, isAtLeast(user, "editor") ? user : undefined);
    if (outcome.state === "pushed" || outcome.mayBeInGit === true)
      writeFileSync(this.#getStateFile("pushed", pending.postId), String(pending.acceptedAt));
    await postOutcome(this.#store, pending, outcome, user);
  }

  async #push(pending: PendingEdit, editor: Actor | undefined): Promise<Outcome> {
    const post = await readPost(this.#store.db, pending.postId);
    if (editor === undefined) return { state: "refused", reason: "The user who accepted it is no longer an editor." };
    if (post.deletedAt !== null) return { state: "refused", reason: "Its post was deleted before it was pushed." };
    const credit = { suggestedBy: post.author.name, acceptedBy: editor.name };
    const { signal } = this.#stopped;
    const log = (message: string): void => this.#onError(`Accept, in thread ${pending.threadId}: ${message}`);
    const context = { settings: this.#settings, remote: this.#remote, signal, log };
    return pushEdit(pending, credit, context).catch((error: unknown): Outcome => {
      signal.throwIfAborted();
      this.#onError(error);
      return { state: "refused", reason: "The server failed unexpectedly, and its log has the cause." };
    });
  }
}
