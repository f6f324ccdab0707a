import { losses, formatCount, formatDate } from "@fieldbook/assess";
import type { ItemResult, Loss } from "@fieldbook/assess";
import { markup } from "../threads/pages/html.ts";
import type { Html } from "../threads/pages/html.ts";
import type { ServicesSnapshot } from "./service-directory.ts";
import {
  formatReason,
  describeNextStep,
  listActionItems,
  formatCounts,
  summarizeService,
  describeReadiness,
  formatTasks,
} from "./service-summary.ts";
import type { ServiceSummary, Readiness } from "./service-summary.ts";

export const getServiceUrl = (service: string): string => `/services/${encodeURIComponent(service)}/`;

const renderDate = (timestamp: number): Html => {
  const text = formatDate(timestamp);
  return markup`<time datetime="${text}">${text}</time>`;
};

const renderStatusBadge = ({ standing: state }: ServiceSummary): Html =>
  markup`<strong class="service-status" data-standing="${state}">${state}</strong>`;

/** Lists file errors, for the people who can fix them. */
const renderProblemsSection = ({ problems }: ServicesSnapshot): Html =>
  markup`${
    problems.length > 0 &&
    markup`<div class="threads-error" role="status"><p>${
      problems.length === 1
        ? "One line couldn't be parsed. Everything else is included."
        : "Some lines couldn't be parsed. Everything else is included."
    }</p><ul>${problems.slice(0, 20).map((problem) => markup`<li>${problem}</li>`)}</ul>
    ${problems.length > 20 && markup`<p>And ${problems.length - 20} more.</p>`}</div>`
  }`;

/** Lists skipped files, which can explain why an item is unknown. */
const renderSkippedSection = ({ skipped }: ServicesSnapshot): Html =>
  markup`${
    skipped.length > 0 &&
    markup`<details><summary>${formatCount(skipped.length, "warning")} about skipped files</summary>
    <ul>${skipped.map((warning) => markup`<li>${warning}.</li>`)}</ul></details>`
  }`;

/** A short note about file errors, for managers and executives. */
const renderOmittedNote = ({ problems }: ServicesSnapshot): Html =>
  markup`${
    problems.length > 0 &&
    markup`<p class="threads-muted">Some records couldn't be read and aren't included. See the engineer view.</p>`
  }`;

const renderGeneratedNote = ({ services }: Pick<ServicesSnapshot, "services">): Html =>
  markup`${
    services.some(({ findings }) => findings.some(({ generated }) => generated)) &&
    markup`<p class="threads-muted">Records marked as generated are sample data, not evidence.</p>`
  }`;

const maxPreviewTasks = 3;
const order: readonly Readiness[] = ["not ready", "unknown", "ready"];

/** Lists all services, starting with those that need attention. */
export function renderServicesPage(snapshot: ServicesSnapshot): Html {
  const summaries = snapshot.services
    .map((service) => summarizeService(service, snapshot))
    .toSorted((a, b) => order.indexOf(a.standing) - order.indexOf(b.standing));
  return markup`<h1>${snapshot.title}</h1>
    <p class="threads-muted">${renderDate(snapshot.now)} · checked against this handbook's checklists</p>
    ${renderProblemsSection(snapshot)}
    <ul class="service-list">${summaries.map(renderServiceItem)}</ul>
    ${
      snapshot.unlisted.length > 0 &&
      markup`<p class="threads-muted">Not in fieldbook.yaml: ${snapshot.unlisted.join(", ")}.</p>`
    }
    ${renderSkippedSection(snapshot)}
    ${renderGeneratedNote(snapshot)}`;
}

function renderServiceItem(summary: ServiceSummary): Html {
  const tasks = listActionItems(summary);
  return markup`<li>
    <h2><a href="${getServiceUrl(summary.service)}">${summary.service}</a></h2>
    <p>${renderStatusBadge(summary)} <span class="threads-muted">${[formatCounts(summary), summary.owner].filter(Boolean).join(" · ")}</span></p>
    ${
      tasks.length > 0 &&
      markup`<ol>${tasks.slice(0, maxPreviewTasks).map(({ action, finding }) => markup`<li>${action} ${renderResultTag(finding)}</li>`)}</ol>`
    }
  </li>`;
}

/** A short status label, such as "failed" or "expires 2027-01-09". */
const renderResultTag = ({ result, until }: ItemResult): Html =>
  result === "passed" || result === "waived"
    ? markup`${until !== undefined && markup`<span class="service-tag">${result === "waived" && "waived, "}expires ${renderDate(until)}</span>`}`
    : markup`<span class="service-tag" data-result="${result}">${result}</span>`;

const views = [
  ["engineer", "Engineer", "?"],
  ["manager", "Manager", "?lens=manager"],
  ["executive", "Executive", "?lens=executive"],
] as const;

export type View = (typeof views)[number][0];

export const readView = (requested: string | undefined): View =>
  views.find(([view]) => view === requested)?.[0] ?? "engineer";

export interface ServicePage {
  readonly summary: ServiceSummary;
  readonly snapshot: ServicesSnapshot;
  readonly activeView: View;
  /** The handbook's URL, without a trailing slash. */
  readonly site: string;
  /** Chapter IDs, keyed by claim ID. */
  readonly chapterByClaim: ReadonlyMap<string, string>;
}

/** A service's page. It includes all three lenses, and prints them all. */
export function renderServicePage(page: ServicePage, extra: Html = markup``): Html {
  const { summary, activeView } = page;
  return markup`<header class="page-header service-header">
      <nav class="lens-switch" aria-label="Read as">${views.map(
        ([view, name, href]) =>
          markup`<a href="${href}" data-lens-choice="${view}"${view === activeView && markup` aria-current="true"`}>${name}</a>`,
      )}</nav>
      <h1>${summary.service}</h1>
    </header>
    <p class="service-state">${renderStatusBadge(summary)} <span>${formatCounts(summary)}</span></p>
    <div class="service-views" data-shown="${activeView}">
      <section data-for="engineer" aria-label="For engineers">${renderEngineerView(page)}</section>
      <section data-for="manager" aria-label="For managers">${renderManagerView(page)}</section>
      <section data-for="executive" aria-label="For executives">${renderExecutiveView(page)}</section>
    </div>
    ${extra}
    ${renderGeneratedNote({ services: [summary] })}
    <p><a href="/services/">All services</a></p>`;
}

function renderEngineerView({ summary, snapshot, chapterByClaim }: ServicePage): Html {
  const { findings, missing, endsSoon } = summary;
  const listed = new Set([...missing, ...endsSoon]);
  const waived = findings.filter((finding) => finding.result === "waived" && !listed.has(finding));
  const passed = findings.filter((finding) => finding.result === "passed" && !listed.has(finding));
  const list = (items: readonly ItemResult[]): Html =>
    markup`<ul class="service-items">${items.map((finding) => renderChecklistItem(finding, chapterByClaim))}</ul>`;
  const renderCollapsed = (title: string, items: readonly ItemResult[]): Html =>
    markup`${items.length > 0 && markup`<details><summary>${items.length} ${title}</summary>${list(items)}</details>`}`;
  const [first] = listActionItems(summary);
  return markup`${
    first !== undefined &&
    markup`<p class="service-next-action"><span class="threads-muted">First</span> ${first.action}
        <span class="threads-muted">${first.assignee}, ${first.due}. ${formatReason(first.finding)}</span></p>`
  } ${renderProblemsSection(snapshot)} ${listed.size > 0 && list([...listed])} ${renderCollapsed("waived", waived)} ${renderCollapsed("passed", passed)}
    ${renderSkippedSection(snapshot)}`;
}

const isUrl = (text: string): boolean => /^https?:\/\/[^\s]+$/i.test(text) && URL.canParse(text);

const renderEvidenceLink = (link: string | undefined): Html =>
  markup`${link !== undefined && (isUrl(link) ? markup` <a href="${link}" rel="noreferrer">Evidence</a>` : markup` ${link}`)}`;

function describeSettlement({ item, needsFile }: ItemResult): Html {
  const evidence =
    needsFile === true ? "A sign-off isn't enough, so add the evidence to the files" : "Sign it off in a review";
  return markup`${evidence}, waive it until a date, or add <code>drop: ${item.id}</code> to fieldbook.yaml.`;
}

function renderChecklistItem(finding: ItemResult, chapterByClaim: ReadonlyMap<string, string>): Html {
  const { item, result, place: location, link } = finding;
  const chapterId = item.claim === undefined ? undefined : chapterByClaim.get(item.claim.id);
  return markup`<li id="${item.id}">
    <h2>${item.description} ${renderResultTag(finding)}</h2>
    <p>${formatReason(finding)}${renderEvidenceLink(link)}${
      location !== undefined && markup` <span class="threads-muted">${location.path}:${location.line}</span>`
    }</p>
    <dl>
      <dt>${result === "passed" ? "To renew" : "Fix"}</dt>
      <dd>${item.do !== undefined && markup`${describeNextStep(finding)} `}Evidence: ${item.evidence}${
        item.validDays !== undefined && markup` Valid for ${item.validDays} days.`
      }</dd>
      ${result === "unknown" && markup`<dt>To settle it</dt><dd>${describeSettlement(finding)}</dd>`}
      ${
        item.claim !== undefined &&
        markup`<dt>Why</dt><dd>${item.claim.description}${
          chapterId !== undefined && markup` <a href="/${chapterId}/#claim-${item.claim.id}">Run it</a>`
        }</dd>`
      }
      ${
        item.chapter !== undefined &&
        markup`<dt>Read</dt><dd><a href="/${item.chapter.id}/">${item.chapter.title}</a></dd>`
      }
    </dl>
  </li>`;
}

function renderManagerView({ summary, snapshot, site }: ServicePage): Html {
  const tasks = listActionItems(summary);
  if (tasks.length === 0) return markup`<p>Nothing to do until the next review.</p>${renderOmittedNote(snapshot)}`;
  const text = formatTasks(summary, `${site}${getServiceUrl(summary.service)}?lens=manager`);
  return markup`${renderOmittedNote(snapshot)}<h2>What to do next</h2>
    <ol class="service-tasks">${tasks.map(
      ({ action, assignee, due, finding }) =>
        markup`<li>${action} <span class="threads-muted">${assignee}, ${due}.${
          finding.item.shownBy !== "expiry" && ` ${formatReason(finding)}`
        }</span></li>`,
    )}</ol>
    <details class="service-copy"><summary>Copy as tasks</summary>
      <textarea readonly rows="${Math.min(tasks.length * 2 + 2, 14)}" aria-label="Tasks in Markdown" data-copied>${text}</textarea>
      <button type="button" data-copy hidden>Copy</button></details>`;
}

const maxRisks = 3;

const lossNames: Readonly<Record<Loss, string>> = {
  data: "permanent loss of data, money, or trust",
  service: "a service that stays down",
  time: "a longer outage",
};

function renderExecutiveView({ summary, snapshot, chapterByClaim }: ServicePage): Html {
  const risks = summary.missing.slice(0, maxRisks);
  const accepted = summary.findings.filter(({ result }) => result === "waived");
  return markup`<p class="service-summary">${describeReadiness(summary)}</p>${renderOmittedNote(snapshot)}
    ${
      risks.length > 0 &&
      markup`<ol class="service-risks">${risks.map((risk) => renderRiskSection(risk, chapterByClaim))}</ol>
      <details><summary>Why ${risks.length === 1 ? "this one" : "these, in this order"}?</summary>
        <p>Risks are ordered by impact, based on the claim behind each one: first ${losses
          .map((loss) => lossNames[loss])
          .join("; then ")}. For equal impact, failed comes before expired, and expired before unknown.</p></details>`
    }
    ${
      accepted.length > 0 &&
      markup`<h2>Accepted for now</h2><ul>${accepted.map(
        (finding) =>
          markup`<li>${finding.item.description} <span class="threads-muted">${formatReason(finding)}</span></li>`,
      )}</ul>`
    }`;
}

function renderRiskSection(finding: ItemResult, chapterByClaim: ReadonlyMap<string, string>): Html {
  const { item, link } = finding;
  const chapterId = item.claim === undefined ? undefined : chapterByClaim.get(item.claim.id);
  return markup`<li>
    <h2>${item.description} ${renderResultTag(finding)}</h2>
    <p>${formatReason(finding)}${renderEvidenceLink(link)}</p>
    ${
      item.claim !== undefined &&
      markup`<p class="threads-muted">${item.claim.description}${
        chapterId !== undefined && markup` <a href="/${chapterId}/?lens=executive#claim-${item.claim.id}">See it</a>`
      }</p>`
    }
    <p><span class="threads-muted">Ask</span> <strong>${item.ask ?? "What's the evidence for this?"}</strong></p>
  </li>`;
}
