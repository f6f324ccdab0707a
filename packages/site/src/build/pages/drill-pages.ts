import { formatClock } from "@fieldbook/drills";
import type { DrillData } from "../../features/drill/drill-data.ts";
import { renderDrillText } from "../../features/drill/drill-text.ts";
import { renderPaged } from "../../features/drill/drill-view.ts";
import { renderSheet, renderTeam } from "../../features/drill/team-view.ts";
import { readDrills } from "../data/drills.ts";
import type { LoadedDrill } from "../data/drills.ts";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";
import { renderStepEnd } from "../sections/step-end.ts";
import type { SiteBook } from "../data/site-book.ts";

/** Serializes JSON for a script element, escaping anything that could close the element. */
const toScriptJson = (data: DrillData): string => JSON.stringify(data).replaceAll("<", "\\u003c");

const getTitle = ({ drill }: DrillData): string => drill.name.replace(/\.$/, "");

const buildDrillPage = ({ clues, ...data }: LoadedDrill, end: string): Page => ({
  id: `on-call/${data.id}`,
  title: getTitle(data),
  description: `An on-call drill: it's ${formatClock(data.drill, data.drill.pagedAt)}, and you've been paged.`,
  html: `<fieldbook-drill class="not-content"><script type="application/json">${toScriptJson(data)}</script>
<h1 id="_top">${escapeHtml(getTitle(data))}</h1>
<div class="oc-play">${renderPaged(data.drill, undefined, false).toString()}</div>
<div class="oc-static">${renderSheet(data.drill)?.toString() ?? ""}
${renderDrillText(data, clues.charts + clues.text)}
${renderTeam(data.drill).toString()}</div>
</fieldbook-drill>${end}`,
  headings: [],
  hasToc: false,
  landing: true,
});

export const buildDrillPages = (book: SiteBook): readonly Page[] =>
  readDrills(book).map((data) => buildDrillPage(data, renderStepEnd(book.course, "drill", data.id)));
