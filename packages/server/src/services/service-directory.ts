import { checkServices, readRecords, formatDate } from "@fieldbook/assess";
import type { Timestamp, ServiceReport } from "@fieldbook/assess";
import { existsSync, globSync, readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import type { PublishedChecklist } from "./published-checklist.ts";
import { mayBlock, relativizePaths, readServices, readServicesInWorker } from "./read-services.ts";
import type { LoadedServices } from "./read-services.ts";

/** The status of all services, based on the directory and the signed reviews. */
export interface ServicesSnapshot {
  readonly title: string;
  readonly now: Timestamp;
  readonly services: readonly ServiceReport[];
  /** Services that are in a catalog but not in `fieldbook.yaml`. */
  readonly unlisted: readonly string[];
  /** Files that were skipped in whole or in part, each with the reason. */
  readonly skipped: readonly string[];
  /** Errors in the files, with line numbers. Valid lines still count. */
  readonly problems: readonly string[];
}

/** Reviews signed on this server, as records. */
export interface SignedRecords {
  /** Changes whenever the reviews do. */
  readonly fingerprint: string;
  read(): Promise<string>;
}

/** How many days ahead an expiration is announced. */
export const expiryWarningDays = 30;

const minPollMs = 1_000;
/** The maximum fraction of time spent polling the directory. */
const maxPollFraction = 1 / 20;
/** A larger directory would block the event loop for over 50 ms, so a worker reads it. */
const maxInlineBytes = 32 * 1024;

/**
 * Polls the organization's directory. Changes show up within a second, or a few seconds for a large directory.
 * Unchanged files are evaluated once a day.
 */
export class ServiceDirectory {
  readonly #dir: string;
  readonly #checklist: PublishedChecklist;
  readonly #now: () => Timestamp;
  /** Remains the same object until a file changes. */
  #loaded: LoadedServices | undefined;
  #lastPoll: { readonly files: string; readonly until: number } | undefined;
  #polling: Promise<LoadedServices> | undefined;
  #cache:
    | { readonly loaded: LoadedServices; readonly fingerprint: string; readonly snapshot: ServicesSnapshot }
    | undefined;

  constructor(dir: string, checklist: PublishedChecklist, now: () => Timestamp) {
    this.#dir = resolve(dir);
    this.#checklist = checklist;
    this.#now = now;
  }

  async read(signed: SignedRecords): Promise<ServicesSnapshot> {
    const loaded = await this.#latest();
    if (!this.#isCached(loaded, signed)) {
      const lines = await signed.read();
      // If several requests were waiting, only the first evaluates.
      if (!this.#isCached(loaded, signed)) {
        this.#cache = { loaded, fingerprint: signed.fingerprint, snapshot: this.#evaluate(loaded, lines) };
      }
    }
    return this.#cache!.snapshot;
  }

  /** The first request waits for the worker. Later requests get the previous result in the meantime. */
  async #latest(): Promise<LoadedServices> {
    if (this.#polling !== undefined && this.#loaded !== undefined) return this.#loaded;
    this.#polling ??= this.#check().finally(() => (this.#polling = undefined));
    return this.#polling;
  }

  #isCached(loaded: LoadedServices, { fingerprint }: SignedRecords): boolean {
    return this.#cache?.loaded === loaded && this.#cache.fingerprint === fingerprint;
  }

  async #check(): Promise<LoadedServices> {
    const startedAt = performance.now();
    if (this.#loaded !== undefined && this.#lastPoll !== undefined && startedAt < this.#lastPoll.until)
      return this.#loaded;
    const { files, bytes } = this.#fingerprintFiles();
    const pollDelayMs = Math.max(minPollMs, (performance.now() - startedAt) / maxPollFraction);
    if (this.#loaded === undefined || this.#lastPoll?.files !== files) {
      const request = { dir: this.#dir, list: this.#checklist, now: this.#now() };
      const needsWorker = bytes > maxInlineBytes || mayBlock(request);
      const loaded = needsWorker ? await readServicesInWorker(request) : readServices(request);
      // If `fieldbook.yaml` is invalid, keep its last valid contents and report the error.
      this.#loaded = { ...loaded, dir: loaded.dir ?? this.#loaded?.dir };
    }
    this.#lastPoll = { files, until: performance.now() + pollDelayMs };
    return this.#loaded;
  }

  /** Fingerprints the files. The date is included, because future-dated records become valid over time. */
  #fingerprintFiles(): { readonly files: string; readonly bytes: number } {
    const { files = [], services = [] } = this.#loaded?.dir?.declaration ?? {};
    const paths = [
      ...(existsSync(this.#dir) ? readdirSync(this.#dir) : []),
      ...files.flatMap(({ pattern }) => globSync(pattern, { cwd: this.#dir })),
      ...services.flatMap(({ certificates }) => certificates),
    ].map((file) => join(this.#dir, file));
    // A Kustomization can refer to anything, including paths that can't be examined.
    const referenced = (this.#loaded?.dir?.referencedPaths ?? []).filter((path) => existsSync(path));
    let bytes = 0;
    const fingerprints = [...new Set([...paths, ...referenced])].map((file) => {
      const stats = statSync(file, { throwIfNoEntry: false });
      bytes += stats?.size ?? 0;
      return `${file} ${stats?.mtimeMs} ${stats?.size}`;
    });
    return { files: [formatDate(this.#now()), ...fingerprints].join("\n"), bytes };
  }

  #evaluate({ dir, problems }: LoadedServices, signed: string): ServicesSnapshot {
    const now = this.#now();
    if (dir === undefined) return { title: "Services", now, services: [], unlisted: [], skipped: [], problems };
    const { declaration, evidence, unlisted } = dir;
    const validNames = {
      services: declaration.services.map(({ name }) => name),
      items: [...this.#checklist.items, ...declaration.items].map(({ id }) => id),
      today: undefined,
    };
    // Reviews of removed services or items are ignored, not reported as errors.
    const reviews = readRecords(signed, "reviews.jsonl", validNames, () => {});
    const evaluated = checkServices(declaration, { ...evidence, records: [...evidence.records, ...reviews] }, now);
    const services = evaluated.map((service) => ({
      ...service,
      findings: service.findings.map(({ message, place: location, ...finding }) => ({
        ...finding,
        message: relativizePaths(message, this.#dir),
        place: location === undefined ? undefined : { ...location, path: relativizePaths(location.path, this.#dir) },
      })),
    }));
    const skipped = dir.skipped.map(({ path, reason }) => relativizePaths(`${path} ${reason}`, this.#dir));
    return {
      title: declaration.title,
      now,
      services,
      unlisted: unlisted.map(({ service }) => service),
      skipped,
      problems,
    };
  }
}
