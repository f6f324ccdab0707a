import { chapterUrl } from "@fieldbook/content";
import {
  afterVerdict,
  describeFault,
  exportFormats,
  findLesson,
  findPurpose,
  operatorCommands,
  planScene,
  visualizeSystem,
  systems,
  tellStory,
} from "@fieldbook/lab";
import type { Lesson, System, SystemRun } from "@fieldbook/lab";
import { reuseRendered } from "../result-store/reuse-rendered.ts";
import { buildAnyLanguagePage } from "./any-language-page.ts";
import { drawVisualization } from "../../drawing/figures/draw-visualization.ts";
import { exampleRun } from "../../features/workbench/setup.ts";
import type { SystemData } from "../../features/workbench/system-data.ts";
import { escapeHtml } from "../html.ts";
import { renderLessonSection } from "../sections/lesson-section.ts";
import { renderPuzzleLink } from "../sections/puzzle-link.ts";
import type { Page } from "./page.ts";
import { buildProbeLabPage } from "./probe-lab-page.ts";

/** Chapter titles by ID. */
export type ChapterTitles = ReadonlyMap<string, string>;

/**
 * Returns one page per system.
 *
 * @param code A digest of the source files that determine a run's behavior.
 * @param chapters The chapters available to link to.
 */
export const buildLabPages = (code: string, chapters: ChapterTitles): readonly Page[] => [
  buildAnyLanguagePage(),
  buildProbeLabPage(),
  ...systems.map((system) =>
    reuseRendered(["lab", system.id, code, renderPurpose(system.id, chapters)], () =>
      buildSystemPage(system, code, chapters),
    ),
  ),
];

/** Renders a system's description, an example run, and a caught mutant. Readable without JavaScript. */
export function buildSystemPage(system: System, code: string, chapters: ChapterTitles = new Map()): Page {
  const { id, title, description, source, leavesOut, properties, mutants, survives } = system;
  const lesson = findLesson(id);
  const failing = lesson && findShortestFailingRun(system, lesson);
  const list = (items: readonly string[]): string =>
    `<ul>\n${items.map((item) => `<li>${item}</li>`).join("\n")}\n</ul>`;
  const sections: readonly (readonly [slug: string, heading: string, html: string])[] = [
    ["workbench", "Run it", renderWorkbench(system, code)],
    [
      "properties",
      "Properties",
      list(
        properties.map(
          (property) => `<strong>${escapeHtml(property.id)}</strong>: ${escapeHtml(property.description)}`,
        ),
      ),
    ],
    [
      "mutants",
      "Bugs",
      list(
        mutants.map(
          (mutant) =>
            `<strong>${escapeHtml(mutant.id)}</strong>: ${escapeHtml(mutant.description)} Background: ${escapeHtml(mutant.seen)}${renderPuzzleLink(id, mutant.id)}`,
        ),
      ),
    ],
    ...(failing === undefined
      ? []
      : ([["caught", "One bug, event by event", renderCounterexample(system, failing)]] as const)),
    [
      "survives",
      "Faults it should tolerate",
      `<p>${survives.length === 0 ? "None." : escapeHtml(`${survives.map((kind) => kind.replaceAll("-", " ")).join(", ")}.`)}</p>`,
    ],
    ["leaves-out", "What the model leaves out", `<p>${escapeHtml(leavesOut)}</p>`],
  ];
  const body = sections.map(([slug, heading, html]) => `<h2 id="${slug}">${heading}</h2>\n${html}`).join("\n");
  const attribution = `<p>Based on ${escapeHtml(source)}.</p>`;
  const html =
    lesson === undefined
      ? `<p>${escapeHtml(description)}</p>\n${renderPurpose(id, chapters)}\n${attribution}\n${body}`
      : `<p class="ls-intro">${escapeHtml(lesson.intro)}</p>\n${renderLessonSection(system, lesson)}\n${renderPurpose(id, chapters)}\n${renderWorkbenchDetails(`<p>${escapeHtml(description)}</p>\n${attribution}\n${body}`)}`;
  return {
    id: `lab/${id}`,
    title,
    description: description,
    html,
    headings: sections.map(([slug, text]) => ({ depth: 2, slug, text })),
    hasToc: false,
  };
}

/** Explains when to use a system and links to its chapter. */
function renderPurpose(system: string, chapters: ChapterTitles): string {
  const { use, chapter } = findPurpose(system);
  const title = chapters.get(chapter);
  const more =
    title === undefined ? "" : ` <a href="${chapterUrl(chapter)}">${escapeHtml(title)}</a> explains how it works.`;
  return `<p class="lab-use"><strong>When to use it:</strong> ${escapeHtml(use.charAt(0).toLowerCase() + use.slice(1))}${more}</p>`;
}

/** Wraps the advanced tools in a collapsed section below a lesson. */
const renderWorkbenchDetails = (html: string): string =>
  `<details class="wb-bench"><summary>Workbench <span>Inject random faults, run thousands of seeds, and shrink a failure to its smallest case.</span></summary>\n${html}\n</details>`;

/** Renders the workbench's placeholder, with one static run. */
function renderWorkbench(system: System, code: string): string {
  const { id, title, nodes, clients, operations, mutants, survives } = system;
  const plan = system.plan({ faults: exampleRun.weather, operations: exampleRun.operations }, exampleRun.seed);
  const result = system.run(plan, exampleRun.seed, { record: true });
  const data: SystemData = {
    id,
    title,
    sizes: { nodes, clients, operations, mutants: mutants.map((mutant) => mutant.id) },
    mutants: mutants.map((mutant) => ({ id: mutant.id, description: mutant.description })),
    survives,
    commands: collectCommands(system),
    code,
    exports: exportFormats.map(({ id: format, name, description }) => ({ id: format, name, description })),
  };
  const figure = drawVisualization(visualizeSystem(system, result), `run-${id}`);
  const caption = `<p>An example run of ${result.run.history.length} operations without faults, seed ${exampleRun.seed}.</p><noscript><p>With JavaScript, this is a workbench with faults, mutants, fuzzing, and shrinking.</p></noscript>`;
  return `<fieldbook-workbench class="not-content" data-workbench="${escapeHtml(JSON.stringify(data))}">${caption}${figure}</fieldbook-workbench>`;
}

/** Returns the commands for each supported node count. */
function collectCommands(system: System): SystemData["commands"] {
  const { min, max, step = 1 } = system.nodes;
  const counts = Array.from({ length: Math.floor((max - min) / step) + 1 }, (_, index) => min + index * step);
  return system.operator.length === 0
    ? {}
    : Object.fromEntries(counts.map((count) => [count, operatorCommands(system, count)]));
}

/** Returns a lesson's shortest run in which a bug affects a client, or `undefined` if the lesson has no bugs. */
export function findShortestFailingRun(system: System, { mistakes }: Lesson): SystemRun | undefined {
  const runs = mistakes.map(({ scene, mutant }) =>
    system.run({ ...planScene(system, scene, mutant), pastSteps: true }, scene.seed ?? 1, { record: true }),
  );
  return runs.toSorted((a, b) => a.run.events - b.run.events)[0];
}

/** Renders a mutant's run as static HTML: the violation, the events, why each part is needed, and the figure. */
export function renderCounterexample(system: System, result: SystemRun): string {
  const { plan, property, message, run } = result;
  const { id, description } = system.mutants.find((mutant) => mutant.id === plan.mutant)!;
  const timeline = tellStory(system, result);
  const faults = plan.faults.filter(({ at }) => at < run.endedAt);
  const faultList = `Faults: ${faults.map((fault) => describeFault(fault)).join("; ")}.`;
  const cause = faults.length > 0 ? ` ${faultList}` : timeline.needed.length === 0 ? " No fault is needed." : "";
  const lines = timeline.lines.map(
    ({ time, where, description: event }) =>
      `<li>${escapeHtml(`${(time / 1_000).toFixed(1)} ms, ${where} ${event}`)}</li>`,
  );
  const parts = [
    `<p>The mutant <strong>${escapeHtml(id)}</strong>: ${escapeHtml(description + cause)}</p>`,
    `<p><strong>violated</strong>: ${escapeHtml(property)}. ${escapeHtml(message)}</p>`,
    `<ol>\n${lines.join("\n")}\n</ol>`,
    timeline.needed.length === 0
      ? ""
      : `<ul>\n${timeline.needed.map((reason) => `<li>${escapeHtml(reason)}</li>`).join("\n")}\n</ul>`,
    timeline.control === undefined
      ? ""
      : `<p>The correct system with the same faults and requests: <strong>${timeline.control.verdict}</strong>${escapeHtml(afterVerdict(timeline.control))}</p>`,
    `<div class="not-content">${drawVisualization(visualizeSystem(system, result), `caught-${system.id}`)}</div>`,
  ];
  return parts.filter((part) => part !== "").join("\n");
}
