import { capitalize } from "@fieldbook/kernel/internal";
import { decideReadiness, formatDate, listExpiringItems, listMissingEvidence } from "@fieldbook/assess";
import type { ItemResult, Loss, Result, ServiceReport } from "@fieldbook/assess";
import { expiryWarningDays } from "./service-directory.ts";
import type { ServicesSnapshot } from "./service-directory.ts";

/** A service's readiness: something is missing, something hasn't been reviewed, or everything has evidence. */
export type Readiness = "not ready" | "unknown" | "ready";

/** The summary of a service that all its pages use. */
export interface ServiceSummary {
  readonly service: string;
  readonly owner: string | undefined;
  readonly findings: readonly ItemResult[];
  readonly standing: Readiness;
  /** Gaps, most important first. */
  readonly missing: readonly ItemResult[];
  /** Earliest expiration first. */
  readonly endsSoon: readonly ItemResult[];
}

export function summarizeService(
  { service, owner, findings }: ServiceReport,
  { now, problems }: ServicesSnapshot,
): ServiceSummary {
  const missing = listMissingEvidence(findings);
  const verdict = decideReadiness([{ findings }]);
  // A line that can't be read may record a failure, so `fieldbook ready` gives no verdict for it either.
  const standing =
    verdict === "failed" ? "not ready" : verdict === "passed" && problems.length === 0 ? "ready" : "unknown";
  return { service, owner, findings, standing, missing, endsSoon: listExpiringItems(findings, now, expiryWarningDays) };
}

const countFindings = ({ findings }: ServiceSummary, result: Result): number =>
  findings.filter((finding) => finding.result === result).length;

/** For example, "1 failed, 2 expired, 1 unknown, 2 expire soon". A percentage would hide a single failure. */
export function formatCounts(summary: ServiceSummary): string {
  const expiring = summary.endsSoon.length;
  const counts = (["failed", "expired", "unknown"] as const).map(
    (result) => [countFindings(summary, result), result] as const,
  );
  const all = [...counts, [expiring, expiring === 1 ? "expires soon" : "expire soon"] as const];
  return all
    .filter(([count]) => count > 0)
    .map(([count, label]) => `${count} ${label}`)
    .join(", ");
}

/** Returns the next step. An organization's custom items may not define one. */
export function describeNextStep({ item, result, message, until }: ItemResult): string {
  if (item.shownBy === "expiry" && until !== undefined) return `Renew it: ${message}.`;
  const step = item.do ?? item.description;
  return result === "waived" ? `Renew the waiver, or do it now: ${step}` : step;
}

/** The reason for a sign-off or a waiver starts with the reviewer's note, which may be a command. */
const startsWithNote = ({ result, collected }: ItemResult): boolean =>
  result === "waived" || (collected !== undefined && (result === "passed" || result === "failed"));

/** Formats a finding's reason as a sentence. */
export const formatReason = (finding: ItemResult): string =>
  `${startsWithNote(finding) ? finding.message : capitalize(finding.message)}.`;

const lossDescriptions: Readonly<Record<Loss, string>> = {
  data: "it could permanently lose data, money, or customer trust",
  service: "it could go down and stay down",
  time: "an outage would last longer than it needs to",
};

/** Returns the one-sentence summary for executives. */
export function describeReadiness({ service, standing, missing }: ServiceSummary): string {
  if (standing === "ready") return `${service} is ready: there's evidence for everything on the list.`;
  if (missing.length === 0) return `${service} may not be ready: some records couldn't be read.`;
  const loss = missing[0]?.item.loses;
  const reason = loss === undefined ? "something it needs is missing" : lossDescriptions[loss];
  return standing === "not ready" ? `${service} is not ready: ${reason}.` : `${service} may not be ready: ${reason}.`;
}

/** An action item with an owner and a due date. */
export interface Task {
  readonly finding: ItemResult;
  readonly action: string;
  readonly assignee: string;
  readonly due: string;
}

const noOwner = "no owner yet";

/** Known gaps are due now, expiring items on their last day, and the rest at the next review. */
export const listActionItems = ({ owner, missing, endsSoon }: ServiceSummary): readonly Task[] =>
  [...missing, ...endsSoon].map((finding) => ({
    finding,
    action: describeNextStep(finding),
    assignee: owner ?? noOwner,
    due:
      finding.result === "unknown"
        ? "at the next review"
        : finding.result === "passed" || finding.result === "waived"
          ? `by ${formatDate(finding.until ?? 0)}`
          : "now",
  }));

/** Formats tasks as a Markdown checklist. */
export function formatTasks(summary: ServiceSummary, url: string): string {
  const lines = listActionItems(summary).map(
    ({ action, assignee, due, finding }) =>
      `- [ ] ${summary.service}: ${action} (${assignee}, ${due}) Evidence: ${finding.item.evidence}`,
  );
  return `${lines.map((line) => line.replaceAll(/\s+/g, " ")).join("\n")}\n\n${url}\n`;
}
