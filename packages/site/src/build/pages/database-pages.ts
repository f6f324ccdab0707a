import { findResult, formatHistory, getCellId, scripts } from "@fieldbook/databases/report";
import type { Report } from "@fieldbook/databases/report";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { getDatabaseUrl } from "../../features/databases/counterparts.ts";
import { outcomeLegend, renderReport, renderTable } from "../../features/databases/render-report.ts";
import type { CheckerUrls } from "../../features/databases/render-report.ts";
import { buildHistoryFragment } from "../../features/history/history-link.ts";
import type { Page } from "./page.ts";

/** Builds `/databases/` and a page for each product, from stored results. */
export async function buildDatabasePages(reports: readonly Report[]): Promise<readonly Page[]> {
  const pages = reports.map(async (report) => buildProductPage(report, await buildCheckerUrls(report)));
  return [buildIndexPage(reports), ...(await Promise.all(pages))];
}

async function buildCheckerUrls({ results }: Report): Promise<CheckerUrls> {
  const urls = new Map<string, string>();
  for (const result of results) {
    if (result.outcome !== "observed") continue;
    const { model, consistency = "" } = result.history!;
    const fragment = await buildHistoryFragment({ text: formatHistory(result.history!), model, consistency });
    if (fragment !== undefined) urls.set(getCellId(result), `/check/${fragment}`);
  }
  return urls;
}

const createPage = (id: string, title: string, description: string, html: Markup): Page => ({
  id,
  title,
  description,
  html: html.toString(),
  headings: [],
  hasToc: false,
});

const limits = markup`<h2 id="how-to-read-the-results">How to read the results</h2>
${outcomeLegend}
<p>The tests cover known anomalies, and leave out power failures, damaged disks, clock skew, and failover managers. For
what vendors guarantee, see <a href="/consistency-map/#your-database">the consistency map</a>.
<a href="/docs/reference/database/">The manual</a> describes each test.</p>`;

/** Links to the anomalies that a product showed by default, or at a fault's weakest setting. */
function renderObservedLinks(report: Report): readonly Markup[] {
  const faults = report.results.filter(({ kind }) => kind === "fault");
  const results = [
    ...scripts.map(({ name }) => findResult(report, name, report.defaultSetting)),
    ...faults.filter(({ test }, index) => test !== faults[index - 1]?.test),
  ].flatMap((result) => (result?.outcome === "observed" ? [result] : []));
  return results.map(
    (result) => markup`<li><a href="${getDatabaseUrl(report)}#${getCellId(result)}">${result.test}</a></li>`,
  );
}

function buildIndexPage(reports: readonly Report[]): Page {
  const headers = ["Product", "Observed at the default isolation level, or with a fault"];
  const rows = reports.map((report) => {
    const links = renderObservedLinks(report);
    return markup`<tr><th scope="row"><a href="${getDatabaseUrl(report)}">${report.title} ${report.version}</a> <small>${report.date}</small></th>
<td>${links.length === 0 ? "None in these runs" : markup`<ul class="db-anomalies">${links}</ul>`}</td></tr>\n`;
  });
  const page = createPage(
    "databases",
    "What real databases allowed",
    "Lost updates, write skew, lost writes, and stale reads on real databases, each with a recorded history.",
    markup`<p>We ran these databases, recorded what their clients observed, and checked the histories with the handbook’s
checkers. A history can prove that an anomaly is possible. No number of runs can prove that it isn’t.</p>
${renderTable(
  "Products",
  headers.map((name) => markup`<th scope="col">${name}</th>`),
  rows,
)}
<h2 id="test-your-own">Test your own</h2>
<pre tabindex="0"><code>fieldbook database sqlite
fieldbook database --url postgres://me@127.0.0.1:5432/empty_test</code></pre>
${limits}`,
  );
  return { ...page, layout: "index" };
}

function buildProductPage(report: Report, checkerUrls: CheckerUrls): Page {
  const { product, title, version, date, results } = report;
  const runs = Object.values(results[0]!.runs).reduce((sum, count) => sum + count);
  return createPage(
    `databases/${product}`,
    `What ${title} ${version} allowed`,
    `Anomalies observed on ${title} ${version}, each with a recorded history.`,
    markup`<p>Tested on <time datetime="${date}">${date}</time>, with ${runs} ${runs === 1 ? "run" : "runs"} of each test.
<a href="/databases/">See all databases</a>.</p>
${renderReport(report, checkerUrls)}
<h2 id="reproduce-it">Reproduce it</h2>
<pre tabindex="0"><code>fieldbook database ${product} --all</code></pre>
${limits}`,
  );
}
