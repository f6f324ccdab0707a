import type { Dispute } from "@fieldbook/content/discussion";
import type { DatabaseMonitor } from "../outage/database-monitor.ts";
import type { Additions } from "../site-files.ts";
import { markup } from "../threads/pages/html.ts";
import type { Counterexamples } from "./counterexamples.ts";

/** The cache TTL. Pages may be requested thousands of times per database query. */
const cacheTtlMs = 1_000;

/** Must match the markup rendered by the client script, which replaces these notes. */
const renderNote = ({ threadId, message, reproduced }: Dispute): string =>
  markup`<p class="claim-disputed" data-thread-ui><strong>Disputed</strong> until it’s resolved. See <a href="/threads/${threadId}/">the counterexample</a>. ${reproduced ? message : `It can no longer be reproduced. ${message}`}</p>`
    .text;

/** Inserts a note into each disputed claim, just above its footer. */
function insertNotes(page: string, disputes: readonly Dispute[]): string {
  let marked = page;
  for (const dispute of disputes) {
    const claimIndex = marked.indexOf(`id="claim-${dispute.claim ?? ""}"`);
    const insertAt = claimIndex < 0 ? -1 : marked.indexOf('<div class="figure-footer"', claimIndex);
    if (insertAt < 0) continue;
    marked = marked.slice(0, insertAt) + renderNote(dispute) + marked.slice(insertAt);
  }
  return marked;
}

/** Keeps the last marks during a database outage, so that pages don't wait for the query. */
export function withLastMarks(
  loadMarks: () => Promise<Additions | undefined>,
  monitor: Pick<DatabaseMonitor, "waitFor">,
): () => Promise<Additions | undefined> {
  let marks: Additions | undefined;
  return async () => {
    await monitor.waitFor(async () => (marks = await loadMarks()));
    return marks;
  };
}

/**
 * Marks disputed claims on the server, for readers without JavaScript.
 *
 * @param onError Called if the query fails. Pages then keep their last known marks.
 * @param ttlMs The cache TTL.
 */
export function createDisputeMarkLoader(
  counterexamples: Pick<Counterexamples, "disputes">,
  onError: (error: unknown) => void,
  ttlMs: number = cacheTtlMs,
): () => Promise<Additions | undefined> {
  const read = async (previous: Promise<Additions | undefined>): Promise<Additions | undefined> => {
    try {
      const disputes = (await counterexamples.disputes()).filter(({ claim }) => claim !== null);
      if (disputes.length === 0) return undefined;
      return { fingerprint: JSON.stringify(disputes), addTo: (page) => insertNotes(page, disputes) };
    } catch (error) {
      onError(error);
      return previous;
    }
  };
  let queriedAt = Number.NEGATIVE_INFINITY;
  let cached: Promise<Additions | undefined> = Promise.resolve(undefined);
  return async () => {
    const now = performance.now();
    if (now - queriedAt >= ttlMs) {
      queriedAt = now;
      cached = read(cached);
    }
    return cached;
  };
}
