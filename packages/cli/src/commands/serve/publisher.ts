import type { ReloadableServer } from "@fieldbook/server/run";
import type { Environment } from "../../command-line.ts";
import { createStaging, recoverFromCrash, removeStaging, swapIntoPlace } from "../../replace-dir.ts";
import type { Staging } from "../../replace-dir.ts";
import type { Terminal } from "../../terminal.ts";
import { MissingInstallError } from "../edition/build-pages.ts";
import type { EditionWatcher } from "./edition-watcher.ts";
import { assessLastSite, stampSite } from "./last-site.ts";
import { locateState } from "./server-state.ts";

type Server = Pick<ReloadableServer, "reload" | "reportBuild" | "stop"> & { readonly url: string };

export interface PublisherOptions {
  readonly edition: string | undefined;
  readonly environment: Environment;
  readonly terminal: Pick<Terminal, "out" | "err">;
  readonly watcher: Pick<EditionWatcher, "waitForChange">;
  readonly signal: AbortSignal;
  /** Builds the site in a directory, and returns the warnings. */
  readonly build: (dir: string) => Promise<string>;
  readonly listen: () => Promise<Server>;
}

const installPollMs = 2_000;
const firstRetryMs = 30_000;
const maxRetryMs = 15 * 60_000;

/** Serves an edition's last good site, and replaces it after each successful build. */
export class Publisher {
  readonly #options: PublisherOptions;
  readonly #siteDir: string;
  readonly #name: string;
  /** The latest build's error, if it failed. */
  #failure: Error | undefined;

  constructor(options: PublisherOptions) {
    this.#options = options;
    this.#name = options.edition ?? "the handbook";
    this.#siteDir = locateState(options.environment, "site");
  }

  /**
   * Runs until the signal aborts. The caller must hold the data directory's lock.
   *
   * @throws The build's error if there's no site to serve instead.
   */
  async run(): Promise<void> {
    const { environment, edition, terminal, listen } = this.#options;
    const abandoned = recoverFromCrash(this.#siteDir);
    const lastSite = assessLastSite(environment, edition);
    let server = lastSite === "ready" ? await this.#tryToListen() : undefined;
    try {
      if (server !== undefined) terminal.out(`Serving the last site at ${server.url} during the build.\n`);
      for (const staging of abandoned) await this.#cleanUp(staging);
      await this.#publish(server, lastSite !== "unusable");
      server ??= await listen();
      // Scripts wait for this line, so it comes after the first build attempt.
      terminal.out(`Fieldbook is open at ${server.url}\n`);
      await this.#watch(server);
    } finally {
      await server?.stop();
    }
  }

  /** A power failure can damage the last site, which must not prevent the build that repairs it. */
  async #tryToListen(): Promise<Server | undefined> {
    try {
      return await this.#options.listen();
    } catch (error) {
      this.#options.terminal.err(`${toError(error).message}\nTrying again after a build.\n`);
      return undefined;
    }
  }

  /** Failed builds are retried, because no edit follows a reinstall or freeing up disk space. */
  async #watch(server: Server): Promise<void> {
    const { watcher, terminal, signal } = this.#options;
    let failures = 0;
    for (;;) {
      await server.reportBuild(this.#failure && extractErrors(this.#failure));
      const needsInstall = this.#failure instanceof MissingInstallError;
      failures = this.#failure === undefined || needsInstall ? 0 : failures + 1;
      const backoffMs = failures === 0 ? Infinity : Math.min(firstRetryMs * 2 ** (failures - 1), maxRetryMs);
      if (!(await watcher.waitForChange(signal, needsInstall ? installPollMs : backoffMs))) return;
      await this.#publish(server, true);
      if (this.#failure === undefined) terminal.out(`Published the new version of ${this.#name}.\n`);
    }
  }

  async #publish(server: Server | undefined, hasFallback: boolean): Promise<void> {
    const { edition, terminal, signal, build } = this.#options;
    const isAwaitingInstall = this.#failure instanceof MissingInstallError;
    if (!isAwaitingInstall) terminal.out(`Building ${this.#name}...\n`);
    let staging: Staging | undefined;
    try {
      staging = createStaging(this.#siteDir);
      terminal.err(await build(staging.next));
      stampSite(staging.next, edition);
      swapIntoPlace(staging, this.#siteDir, edition === undefined ? [] : [edition]);
    } catch (error) {
      if (staging !== undefined) await this.#cleanUp(staging);
      if (signal.aborted || !hasFallback) throw error;
      this.#failure = toError(error);
      if (isAwaitingInstall && error instanceof MissingInstallError) return;
      terminal.err(`${this.#failure.message}\nServing the previous build instead.\n`);
      return;
    }
    this.#failure = undefined;
    await server?.reload(staging.previous);
    await this.#cleanUp(staging);
  }

  /** Removal can fail while a crashed server's builder is still writing. The next start tries again. */
  async #cleanUp(staging: Staging): Promise<void> {
    await removeStaging(staging).catch((error: unknown) =>
      this.#options.terminal.err(`Couldn't remove ${staging.root}: ${toError(error).message}\n`),
    );
  }
}

/** Returns a failed build's output without its warnings, starting at the first error that names a file and line. */
function extractErrors({ message }: Error): string {
  const output = message.replaceAll(/^.*: warning: .*\n?/gm, "");
  const start = Math.max(0, output.search(/^\S.*:\d+: /m));
  return output.slice(start).trim() || "The build stopped without an error message.";
}

const toError = (error: unknown): Error => (error instanceof Error ? error : new Error(String(error)));
