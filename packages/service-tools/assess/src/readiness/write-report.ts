import type { Account } from "@fieldbook/input";
import { formatAccount } from "@fieldbook/input";
import { capitalize } from "@fieldbook/kernel/internal";
import type { Declaration } from "./declaration.ts";
import { escapeMarkdown } from "../output/escape-markdown.ts";
import type { Fact, SkippedPath } from "./fact.ts";
import type { ItemResult, Result } from "./item-result.ts";
import { results } from "./item-result.ts";
import type { Item } from "./item.ts";
import type { ServiceReport } from "./check-services.ts";
import { expiresSoon } from "./check-services.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { formatDate } from "../input/timestamp.ts";
import type { Step } from "./next-steps.ts";
import { planNextSteps } from "./next-steps.ts";
import { decideReadiness, findSettlement, formatSignOff, listSettlements } from "./settle.ts";
import { wrapText } from "../output/wrap-text.ts";

/** A readiness report, independent of its output format. */
export interface Report {
  readonly declaration: Pick<Declaration, "title" | "handbook"> & Partial<Pick<Declaration, "services">>;
  readonly now: Timestamp;
  /** How many days' notice to give before something expires. */
  readonly soonDays: number;
  readonly services: readonly ServiceReport[];
  readonly unlisted: readonly Fact[];
  readonly input?: readonly Account[];
  readonly skipped?: readonly SkippedPath[];
  /** A directory with the chapters' Markdown, to refer to if the handbook isn't hosted. */
  readonly chaptersDir?: string;
}

const symbols: Readonly<Record<Result, string>> = { failed: "✕", expired: "✕", unknown: "?", waived: "–", passed: "✓" };

/** Returns the services with a failed or expired item. */
const listFailingServices = ({ services }: Report): readonly string[] =>
  services.filter((service) => decideReadiness([service]) === "failed").map(({ service }) => service);

/** Formats the verdict as the report's last line. */
function formatVerdict(report: Report): string {
  const findings = report.services.flatMap((service) => service.findings);
  const count = (wanted: Result): number => findings.filter(({ result }) => result === wanted).length;
  const sentences = {
    failed: `Failed: there are failed or expired items in ${listFailingServices(report).join(", ")}.`,
    unknown: `Unknown: ${count("unknown")} of ${findings.length} results still need evidence, a waiver, or drop:.`,
    passed: `Passed: ${formatResultCounts(findings)}.`,
  };
  return sentences[decideReadiness(report.services)];
}

/** Formats "1 failed, 2 unknown, 9 passed". There's no percentage, because it would hide a single failure. */
function formatResultCounts(findings: readonly ItemResult[]): string {
  const counts = results.map(
    (result) => [findings.filter((finding) => finding.result === result).length, result] as const,
  );
  return (
    counts
      .filter(([count]) => count > 0)
      .map(([count, result]) => `${count} ${result}`)
      .join(", ") || "every item is dropped"
  );
}

const sortByUrgency = (findings: readonly ItemResult[]): readonly ItemResult[] =>
  findings.toSorted((a, b) => results.indexOf(a.result) - results.indexOf(b.result));

/** Returns the items that didn't pass or that expire soon. */
const filterActionable = (findings: readonly ItemResult[], { now, soonDays }: Report): readonly ItemResult[] =>
  sortByUrgency(findings.filter((finding) => finding.result !== "passed" || expiresSoon(finding, now, soonDays)));

const getOutcome = (finding: ItemResult, { now, soonDays }: Report): string =>
  finding.result === "passed" && expiresSoon(finding, now, soonDays) ? "expiring" : finding.result;

function formatReason(finding: ItemResult, report: Report): string {
  const end = getOutcome(finding, report) === "expiring" ? `valid until ${formatDate(finding.until!)}: ` : "";
  const needs = finding.result === "unknown" ? `; needs: ${finding.item.evidence.replace(/\.$/, "")}` : "";
  return end + finding.message + needs;
}

function formatFootnotes({ services, unlisted, skipped = [], input }: Report): readonly string[] {
  const generated = services.flatMap(({ findings }) => findings).filter((finding) => finding.generated).length;
  return [
    ...(input === undefined ? [] : [`Input: ${input.map(formatAccount).join(" ")}`]),
    ...(generated === 0
      ? []
      : [`${generated} of these results are based on generated example records, not real evidence.`]),
    ...unlisted.map(({ service, location }) => `Not in fieldbook.yaml: ${service} (${location.path}:${location.line})`),
    ...[...Map.groupBy(skipped, ({ reason }) => reason)].map(([reason, [first, ...more]]) => {
      return `Warning: ${first!.path} ${reason}${more.length === 0 ? "" : ` (and ${more.length} more like it)`}.`;
    }),
  ];
}

const lineLength = 125;

/** Returns the items that are unknown for every service, if there are at least three services. */
function findCommonUnknowns(services: readonly ServiceReport[]): readonly Item[] {
  const [first, ...others] = services.map(({ findings }) =>
    findings.filter(({ result }) => result === "unknown").map(({ item }) => item),
  );
  if (first === undefined || others.length < 2) return [];
  return first.filter(({ id }) => others.every((items) => items.some((item) => item.id === id)));
}

const formatUnknown = (items: readonly Item[]): string =>
  items.length === 0 ? "" : `\nUnknown for all services\n${wrapIds(items.map(({ id }) => id))}`;

/** Formats unknown item IDs as a wrapped list. */
const wrapIds = (ids: readonly string[]): string =>
  ids.length === 0 ? "" : `${wrapText(ids.join(", "), lineLength, "  ? unknown    ").join("\n")}\n`;

const maxSteps = 3;
const maxNames = 4;

/** Formats ": cart, pay", or nothing if there's only one service. */
function formatNames(names: readonly string[], total: number): string {
  if (total === 1) return "";
  if (names.length === total) return ": all services";
  const rest = names.length - maxNames;
  return `: ${rest <= 1 ? names.join(", ") : `${names.slice(0, maxNames).join(", ")} and ${rest} more`}`;
}

/** Formats the first tasks to do, if there are any. */
function formatSteps({ declaration, services }: Report): string {
  const mayNotApply = ({ item, result }: ItemResult): boolean => result === "unknown" && item.for !== undefined;
  const reported = new Set(services.filter(({ findings }) => findings.some(mayNotApply)).map(({ service }) => service));
  const undescribed = (declaration.services ?? [])
    .filter(({ name, has }) => has === undefined && reported.has(name))
    .map(({ name }) => name);
  const declareTraits: Step = {
    description: "Declare the service's traits in fieldbook.yaml, such as has: [data]",
    services: undescribed,
  };
  const steps = [
    ...(undescribed.length === 0 ? [] : [declareTraits]),
    ...planNextSteps(services, new Set(undescribed)),
  ].slice(0, maxSteps);
  const lines = steps.map(({ description, services: names }, index) => {
    return `  ${index + 1}. ${description}${formatNames(names, services.length)}\n`;
  });
  return lines.length === 0 ? "" : `\nDo these first\n${lines.join("")}`;
}

/** Formats a report for a terminal. */
export function formatTextReport(report: Report): string {
  const { declaration, now, services } = report;
  const listed = services.flatMap(({ findings }) => filterActionable(findings, report));
  const width = Math.max(0, ...listed.map(({ item }) => item.id.length));
  // With several services, one line per unknown item would bury the failures.
  const collapsesUnknown = services.length > 1;
  const common = findCommonUnknowns(services);
  const commonIds = new Set(common.map(({ id }) => id));
  const blocks = services.map(({ service, owner, findings }) => {
    const lines = filterActionable(findings, report)
      .filter(({ result }) => !collapsesUnknown || result !== "unknown")
      .map((finding) => {
        const outcome = getOutcome(finding, report);
        const symbol = outcome === "expiring" ? "!" : symbols[finding.result];
        return `  ${symbol} ${outcome.padEnd(9)}  ${finding.item.id.padEnd(width)}  ${formatReason(finding, report)}\n`;
      });
    const unknown = collapsesUnknown
      ? findings.filter(({ result }) => result === "unknown").map(({ item }) => item.id)
      : [];
    const specific = unknown.filter((id) => !commonIds.has(id));
    const body = `: ${formatResultCounts(findings)}\n${lines.join("")}${wrapIds(specific)}`;
    return { heading: `${service}${owner === undefined ? "" : ` (${owner})`}`, body };
  });
  // On the first run, most services have the same gaps, so print them once.
  const grouped = [...Map.groupBy(blocks, ({ body }) => body)].map(([body, group]) => {
    const headings = group.map(({ heading }) => heading).join(", ");
    return `\n${headings}${group.length === 1 ? "" : " (each)"}${body}`;
  });
  const notes = formatFootnotes(report).map((note) => `${note}\n`);
  const example = listFailingServices(report)[0] ?? services[0]?.service ?? "";
  const next = `For reasons and required evidence, run: fieldbook ready ${example} --explain\n`;
  const settlements = listSettlements(services, now).map(
    ({ title, lines }) =>
      `\n${wrapText(title, lineLength, "").join("\n")}\n${lines.map((line) => `  ${line}\n`).join("")}`,
  );
  return `${declaration.title}, ${formatDate(now)}\n${formatSteps(report)}${grouped.join("")}${formatUnknown(common)}${settlements.join("")}\n${notes.join("")}${next}${formatVerdict(report)}\n`;
}

type ItemChapter = NonNullable<ItemResult["item"]["chapter"]>;

/** Returns a chapter's URL, if the handbook is hosted. */
const getChapterUrl = ({ declaration: { handbook } }: Report, chapter: ItemChapter | undefined): string | undefined =>
  handbook === undefined || chapter === undefined ? undefined : `${handbook}/${chapter.id}/#for-manager`;

function formatChapterReference(report: Report, chapter: ItemChapter): string {
  const link =
    getChapterUrl(report, chapter) ??
    (report.chaptersDir === undefined ? `fieldbook docs ${chapter.id}` : `${report.chaptersDir}/${chapter.id}.md`);
  return `    read      ${chapter.title}: ${link}`;
}

/** Whether a new sign-off would replace one that failed or expired. It can't override a failure that a file proves. */
const canSignAgain = ({ item, result, collected }: ItemResult): boolean =>
  (result === "failed" || result === "expired") &&
  (collected !== undefined || (result === "expired" && item.shownBy === undefined));

/** Lists the lines that would change an item's result, each with its label. */
function listLinesToCopy(finding: ItemResult, service: string, now: Timestamp): readonly string[] {
  const { record, waiver, drop } = findSettlement(finding, service, now) ?? {};
  const signOff = canSignAgain(finding) ? formatSignOff(service, finding.item.id, now) : record;
  return Object.entries({ record: signOff, waiver, drop }).flatMap(([label, line]) =>
    line === undefined ? [] : [`    ${label.padEnd(8)}  ${line}`],
  );
}

function explain(finding: ItemResult, service: string, report: Report): string {
  const { item, place, until, result } = finding;
  const lines = [
    `${symbols[result]} ${result}: ${item.description} [${item.id}]`,
    `    found     ${capitalize(finding.message)}${place === undefined ? "" : ` (${place.path}:${place.line})`}`,
    ...(finding.link === undefined ? [] : [`    see       ${finding.link}`]),
    ...(until === undefined || result === "expired" ? [] : [`    until     ${formatDate(until)}`]),
    `    evidence  ${capitalize(item.evidence)}${item.validDays === undefined ? "" : ` Valid for ${item.validDays} days.`}`,
    ...(item.claim === undefined
      ? []
      : [
          `    why       ${item.claim.description}`,
          `              ${item.claim.command ?? `fieldbook verify ${item.claim.id}`}`,
        ]),
    ...(item.chapter === undefined ? [] : [formatChapterReference(report, item.chapter)]),
    ...listLinesToCopy(finding, service, report.now),
  ];
  return `${lines.join("\n")}\n`;
}

/** Formats every item with its reason, its required evidence, and a record to copy. */
export function formatExplanation(report: Report): string {
  const blocks = report.services.map(({ service, owner, findings }) => {
    const items = sortByUrgency(findings).map((finding) => explain(finding, service, report));
    return `${service}${owner === undefined ? "" : ` (${owner})`}: ${formatResultCounts(findings)}\n\n${items.join("\n")}`;
  });
  const hasLines = report.services.some(({ service, findings }) =>
    findings.some((finding) => listLinesToCopy(finding, service, report.now).length > 0),
  );
  const notes = [
    ...(hasLines
      ? [
          'Copy a "record" or "waiver" line into records.jsonl, next to fieldbook.yaml, or a "drop" line under items: in fieldbook.yaml.',
        ]
      : []),
    ...formatFootnotes(report),
    formatVerdict(report),
  ];
  return `${report.declaration.title}, ${formatDate(report.now)}\n\n${blocks.join("\n")}\n${notes.map((note) => `${note}\n`).join("")}`;
}

/** Formats a report for a pull request. */
export function formatMarkdownReport(report: Report): string {
  const { declaration, now, services } = report;
  const formatRow = (finding: ItemResult, details: string): string => {
    const { item } = finding;
    const page = getChapterUrl(report, item.chapter);
    const itemText =
      page === undefined ? escapeMarkdown(item.description) : `[${escapeMarkdown(item.description)}](${page})`;
    return `| ${getOutcome(finding, report)} | ${itemText} | ${escapeMarkdown(capitalize(details))} |\n`;
  };
  const formatTable = (rows: readonly string[]): string =>
    rows.length === 0 ? "" : `\n| Result | Item | Details |\n| --- | --- | --- |\n${rows.join("")}`;
  const common = findCommonUnknowns(services);
  const isCommon = ({ item, result }: ItemResult): boolean =>
    result === "unknown" && common.some(({ id }) => id === item.id);
  const blocks = services.map(({ service, owner, findings }) => {
    const rows = filterActionable(findings, report).filter((finding) => !isCommon(finding));
    const table = formatTable(rows.map((finding) => formatRow(finding, formatReason(finding, report))));
    return {
      service,
      body: `${owner === undefined ? "" : `${escapeMarkdown(owner)}: `}${formatResultCounts(findings)}\n${table}`,
    };
  });
  const grouped = [...Map.groupBy(blocks, ({ body }) => body)].map(([body, group]) => {
    return `\n### ${group.map(({ service }) => escapeMarkdown(service)).join(", ")}\n\n${group.length === 1 ? "" : "Each: "}${body}`;
  });
  const needs = (services[0]?.findings ?? [])
    .filter(isCommon)
    .map((finding) => formatRow(finding, `needs: ${finding.item.evidence.replace(/\.$/, "")}`));
  const shared = needs.length === 0 ? "" : `\n### Unknown for all services\n${formatTable(needs)}`;
  const settlements = listSettlements(services, now).map(
    ({ title, lines }) => `\n${escapeMarkdown(title)}\n\n${lines.map((line) => `    ${line}\n`).join("")}`,
  );
  const notes = formatFootnotes(report).map((note) => `\n${escapeMarkdown(note)}\n`);
  return `## ${escapeMarkdown(declaration.title)}, ${formatDate(now)}\n\n${escapeMarkdown(formatVerdict(report))}\n${grouped.join("")}${shared}${settlements.join("")}${notes.join("")}`;
}

/** Formats a report for `--json`. Increment `format` if a key changes its meaning. */
export function formatJsonReport(report: Report): string {
  const services = report.services.map(({ service, owner, findings }) => ({
    service,
    owner,
    verdict: decideReadiness([{ findings }]),
    results: findings.map((finding) => ({
      item: finding.item.id,
      result: finding.result,
      found: finding.message,
      settle: findSettlement(finding, service, report.now),
      place: finding.place,
      at: finding.collected === undefined ? undefined : formatDate(finding.collected),
      until: finding.until === undefined ? undefined : formatDate(finding.until),
      endsSoon: expiresSoon(finding, report.now, report.soonDays),
      link: finding.link,
      generated: finding.generated,
      description: finding.item.description,
      evidence: finding.item.evidence,
      chapter: finding.item.chapter?.id,
      claim: finding.item.claim?.id,
    })),
  }));
  const unlisted = report.unlisted.map(({ service, location: place }) => ({ service, place }));
  const data = {
    format: 1,
    verdict: decideReadiness(report.services),
    title: report.declaration.title,
    day: formatDate(report.now),
    services,
    unlisted,
    input: report.input,
    skipped: report.skipped ?? [],
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}
