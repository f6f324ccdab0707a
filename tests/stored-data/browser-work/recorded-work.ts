import type { WorkItem } from "@fieldbook/content/browser";
import { readFileSync } from "node:fs";

/**
 * One reader's work, as a release's own code stored it. On January 1, they finished a chapter, wrote code, signed a
 * decision, and answered five questions whose right answer is 1. On January 2, they got "relearned" right. On January 3,
 * they were offline, edited the code and a number, missed "wrong" again, and answered "offline".
 *
 * Accounts start in 0.5.0, questions in 0.6.0, and the days and times of answers in 0.10.0.
 */
interface RecordedWork {
  /** The server's items on January 2. */
  readonly account: readonly (Omit<WorkItem, "lineage"> & Partial<WorkItem>)[];
  /** Local storage on January 2. */
  readonly synced: Record<string, string>;
  /** Local storage on January 3. */
  readonly offline: Record<string, string>;
  /** The progress file on January 3. */
  readonly exported: object;
}

export const releases = ["0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0"];

export const readRecordedWork = (release: string): RecordedWork =>
  JSON.parse(readFileSync(new URL(`testdata/${release}.json`, import.meta.url), "utf8")) as RecordedWork;
