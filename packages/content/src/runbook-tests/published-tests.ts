/** Matches the tests in an edition's files to the pages that its readers see. */
import { listAnswerPages } from "../answers/answer-pages.ts";
import type { AnswerPage } from "../answers/answer-pages.ts";
import type { Chapter } from "../chapter.ts";
import { addDays } from "../date.ts";
import type { Override } from "../editions/override.ts";
import type { PassRecord } from "./pass-record.ts";
import type { RunbookTest } from "./runbook-test.ts";

/** A failure in CI doesn't change the page, so an old pass may no longer be true. */
export const passLifetimeDays = 90;

/** What a page may say about its test. It has nothing from the incident, which may be a draft. */
export type TestStatus =
  | { readonly state: "invalid" | "not passed" | "changed" }
  | {
      readonly state: "passed";
      readonly pass: PassRecord;
      readonly steps: number;
      readonly variations: number;
      /** The day when it has to be tested again. */
      readonly due: string;
    };

/** @param isPatched Whether the page has other text than its file, which is all that a test runs. */
function toStatus(test: RunbookTest, isPatched: boolean): TestStatus {
  if (test.state !== "passed") return { state: test.state };
  if (isPatched) return { state: "changed" };
  const pass = test.pass!;
  const due = addDays(pass.on, passLifetimeDays);
  return { state: "passed", pass, steps: test.steps, variations: test.incident.variations, due };
}

/** A hidden block is no longer in any section, so one that another edition hid later may have been in this answer. */
function isAnswerPatched({ chapter: { overrides = [] }, body }: AnswerPage, own: Override): boolean {
  const later = overrides.slice(overrides.indexOf(own) + 1);
  return (
    body.some(({ override }) => override !== own) ||
    later.some(({ action, edition }) => action === "hide" && edition !== own.edition)
  );
}

/**
 * Returns the status of each published page or answer that has `testedBy`, by its ID.
 *
 * @param tests By the file's path for messages, which starts with its edition's name.
 */
export function listTestStatuses(
  tests: ReadonlyMap<string, RunbookTest>,
  chapters: readonly Chapter[],
  pages: readonly Chapter[],
): ReadonlyMap<string, TestStatus> {
  const statuses = new Map<string, TestStatus>();
  if (tests.size === 0) return statuses;
  for (const { id, path, overrides = [] } of [...chapters, ...pages]) {
    const test = tests.get(path);
    const isPatched = overrides.some(({ target }) => target === "block");
    if (test !== undefined) statuses.set(id, toStatus(test, isPatched));
  }
  for (const page of listAnswerPages({ parts: [{ chapters }] })) {
    const own = page.body.findLast(({ override }) => override?.file !== undefined)?.override;
    const test = own && tests.get(own.location.path);
    if (test !== undefined) statuses.set(page.id, toStatus(test, isAnswerPatched(page, own!)));
  }
  return statuses;
}
