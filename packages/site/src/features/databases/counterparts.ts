import { findResult, getCellId } from "@fieldbook/databases/report";
import type { Report } from "@fieldbook/databases/report";
import { markup } from "../../drawing/dashboard/markup.ts";

interface Counterpart {
  readonly test: string;
  /** The setting that matches the claim's model, by product. */
  readonly settings: Readonly<Record<string, string>>;
}

/** The test that shows a claim's anomaly on a real database, by claim ID. */
export const counterparts: Readonly<Record<string, Counterpart>> = {
  "a-snapshot-does-not-keep-a-rule": { test: "write skew", settings: { postgres: "repeatable read" } },
  "ten-requests-overdraw-an-account": {
    test: "lost update",
    settings: { postgres: "read committed", mysql: "repeatable read", mariadb: "repeatable read" },
  },
  "a-failover-loses-what-never-arrived": { test: "lost write after failover", settings: { postgres: "asynchronous" } },
  "confirmed-by-the-leader-is-not-kept": {
    test: "lost write after failover",
    settings: { postgres: "asynchronous", valkey: "default", redis: "default" },
  },
  "sequential-is-not-linearizable": { test: "stale read", settings: { etcd: "serializable" } },
  "a-lock-alone-loses-updates": {
    test: "lost write under a lock",
    settings: { etcd: "lock only", valkey: "lock only", redis: "lock only" },
  },
};

export const getDatabaseUrl = ({ product }: Report): string => `/databases/${product}/`;

/**
 * Renders "Also observed on…" for a claim. It names only the products whose stored history proves the anomaly.
 *
 * @param getReports Only called if the claim has a counterpart, because loading the reports rechecks every history.
 */
export function renderCounterparts(claim: string, getReports: () => readonly Report[]): string {
  const { test = "", settings = {} } = counterparts[claim] ?? {};
  const links = Object.entries(settings).flatMap(([product, setting]) => {
    const report = getReports().find((candidate) => candidate.product === product);
    const result = report && findResult(report, test, setting);
    if (report === undefined || result?.outcome !== "observed") return [];
    return markup`<a href="${getDatabaseUrl(report)}#${getCellId(result)}" target="_top">${report.title} ${report.version}</a>`.toString();
  });
  if (links.length === 0) return "";
  const products = new Intl.ListFormat("en-US").format(links);
  return `<p class="claim-observed" data-search-ignore>Also observed on ${products} (${test}).</p>`;
}
