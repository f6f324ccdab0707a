/** `fieldbook doctor --due`: the reviews, source checks, and runbook tests to do next. */
import { describeLastCheck, dueItems, isDated, listDependents } from "@fieldbook/content";
import type { Book, Chapter, Dependent, DueItem } from "@fieldbook/content";
import type { Claim } from "@fieldbook/lab";

const noticeDays = 30;
const maxItems = 10;
const maxAnswers = 3;

type DueTask = DueItem & {
  /** A source's own URL. */
  readonly link?: string;
  readonly dependents: readonly Dependent[];
};

/** Whether a date has passed or is near. */
export const isDueSoon = (due: string, today: string): boolean =>
  (Date.parse(due) - Date.parse(today)) / 86_400_000 <= noticeDays;

/** @param only Limits the list to these chapters and their sources. */
export function listDueTasks(
  book: Book & { readonly pages?: readonly Chapter[] },
  claims: readonly Claim[],
  today: string,
  only: readonly Chapter[],
): readonly DueTask[] {
  const pages = [...book.parts.flatMap((part) => part.chapters), ...(book.pages ?? [])];
  const dependents = listDependents(pages, new Map(claims.map((claim) => [claim.id, claim])));
  const selected = new Set(
    only.flatMap(({ id, sources, tests = [] }) => [
      id,
      ...sources.map(({ key }) => key),
      ...tests.map((test) => test.id),
    ]),
  );
  const toTask = (item: DueItem): DueTask =>
    item.kind !== "source"
      ? { ...item, dependents: [] }
      : { ...item, link: book.sources.get(item.id)?.link, dependents: dependents.get(item.id) ?? [] };
  return dueItems(book)
    .filter(({ id, due }) => selected.has(id) && isDueSoon(due ?? today, today))
    .map(toTask);
}

const filterAnswers = ({ dependents }: DueTask): readonly Dependent[] =>
  dependents.filter(({ kind }) => kind === "answer");

function formatTask(task: DueTask): string {
  const { due = "Now       ", id, title, link, owners, dependents } = task;
  const status = describeLastCheck(task) + (owners.length === 0 ? "" : ` Owner: ${owners.join(", ")}.`);
  if (link === undefined) return `${due}  ${id}: ${status}`;
  const answers = filterAnswers(task);
  return [
    `${due}  ${id}: ${status}`,
    `${title} ${link}`,
    `Cited in: ${dependents.flatMap(({ kind, url }) => (kind === "page" ? url : [])).join(", ")}`,
    ...answers.slice(0, maxAnswers).map((answer) => `Answer: ${answer.title} ${answer.url}`),
    ...(answers.length > maxAnswers ? [`More answers: ${answers.length - maxAnswers}`] : []),
  ].join("\n    ");
}

function formatGroup(name: string, tasks: readonly DueTask[], today: string): string {
  const overdue = tasks.filter(({ due }) => due === undefined || due < today).length;
  return [
    `${name}: ${overdue} overdue, and ${tasks.length - overdue} due within ${noticeDays} days.`,
    ...tasks.slice(0, maxItems).map(formatTask),
    ...(tasks.length > maxItems
      ? [`And ${tasks.length - maxItems} more. Name a chapter, or add --json to list everything.`]
      : []),
  ].join("\n");
}

/** Explains why some pages can't be in the report, or returns an empty string. */
export function formatUndatedPages(ids: readonly string[]): string {
  if (ids.length === 0) return "";
  const more = ids.length > maxItems ? [`And ${ids.length - maxItems} more.`] : [];
  const problem = `Pages with no review and no first commit to count from: ${ids.length}.`;
  const hint = 'Commit them to give them a due date. In a shallow clone, run "git fetch --unshallow".';
  return `\n${[`${problem} ${hint}`, ...ids.slice(0, maxItems), ...more].join("\n")}\n`;
}

/** Formats the oldest tasks of each kind. First checks are separate, so that their backlog can't hide a stale price. */
export function formatDueReport(tasks: readonly DueTask[], today: string): string {
  if (tasks.length === 0) return `Nothing is due within ${noticeDays} days of ${today}.\n`;
  const isFirst = (task: DueTask): boolean => isDated(task) && task.isFirst === true;
  const tests = tasks.filter(({ kind }) => kind === "test");
  const groups = Object.entries({
    "Runbook tests": tests,
    Reviews: tasks.filter(({ kind }) => kind === "review"),
    "Sources that may have changed": tasks.filter((task) => task.kind === "source" && !isFirst(task)),
    "Unchecked sources": tasks.filter((task) => task.kind === "source" && isFirst(task)),
  }).flatMap(([name, group]) => (group.length === 0 ? [] : formatGroup(name, group, today)));
  const hint = 'To record a review or a source check, see "fieldbook docs reference/doctor".';
  const testHint = tests.length === 0 ? "" : 'To test the runbooks, run "fieldbook edition test --record".\n';
  return `Due as of ${today}\n\n${groups.join("\n\n")}\n\n${testHint}${hint}\n`;
}
