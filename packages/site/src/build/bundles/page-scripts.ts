import { hasTabs } from "../pages/page.ts";
import type { Page } from "../pages/page.ts";

type Condition = (page: Page) => boolean;

const always: Condition = () => true;
const isChapter: Condition = ({ chapter }) => chapter !== undefined;
/** Matches a page whose body contains this text, such as a custom element's start tag or a data attribute. */
const has =
  (marker: string): Condition =>
  ({ html }) =>
    html.includes(marker);
const is =
  (name: string): Condition =>
  ({ id }) =>
    id === name;
const under =
  (dir: string): Condition =>
  ({ id }) =>
    id.startsWith(`${dir}/`);

const isTrack = has('<div class="track-page ');

const isChangedAnswer: Condition = (page) => under("answers")(page) && has('class="edition-note"')(page);

/**
 * Every script that a page can load, by its path in `src/features`. A page loads a script if any of its conditions
 * match, in this order.
 */
export const pageScripts: Readonly<Record<string, readonly Condition[]>> = {
  "account/upgrade-client.ts": [always],
  "reading/theme.ts": [always],
  // This comes before the tabs, which would forward a place that has moved to another page.
  "reading/reading-position.ts": [isChapter],
  "reading/tabs.ts": [hasTabs],
  "reading/offline.ts": [always],
  "reading/keep-fields.ts": [always],
  "search/search.ts": [always],
  "navigation/client.ts": [always],
  "reading/review-due.ts": [isChapter, is("due")],
  "lens/calculator-element.ts": [has("<fieldbook-calculator")],
  "decision/client.ts": [has("<fieldbook-decisions")],
  "claim/client.ts": [isChapter, has("<fieldbook-claim")],
  "reading/stay-in-place.ts": [isChapter],
  "alerts/rules-form.ts": [has("<rules-form")],
  "reading/copy-code.ts": [isChapter, is("alerts"), under("practice"), isTrack],
  "threads/client.ts": [isChapter, is("index")],
  "lens/checks.ts": [isChapter],
  "scene/client.ts": [has("<fieldbook-scene")],
  "stage/client.ts": [has("<fieldbook-step")],
  "breach/client.ts": [has('data-subject="breach"')],
  "hunt/client.ts": [has('data-subject="hunt"')],
  "puzzle/client.ts": [has('data-subject="puzzle"')],
  "guess/client.ts": [has("<fieldbook-guess")],
  "recall/refresher-client.ts": [has('class="recall refresher"')],
  "practice/client.ts": [has('class="question"')],
  "recall/client.ts": [has(" data-substitutes=")],
  "incident/client.ts": [has("<fieldbook-incident")],
  "answers/client.ts": [under("answers")],
  "pages/client.ts": [under("answers"), ({ chapter }) => chapter?.isEditionPage === true],
  "pages/open-decisions.ts": [has('<section class="company-decisions"')],
  "threads/notices-client.ts": [is("due"), (page) => !isChapter(page) && has(" data-review-notice=")(page)],
  "diagram/client.ts": [has(" data-diagram=")],
  "course/client.ts": [has('<section class="resume"')],
  "tracks/add-link.ts": [has(" data-add-link=")],
  "tracks/client.ts": [isTrack],
  "front/client.ts": [has('<a class="company-start"')],
  "course/review-client.ts": [has('class="review-score')],
  "exercise/client.ts": [has("<fieldbook-exercise")],
  "reading/filter-table.ts": [({ lookup }) => lookup === true],
  "review/readiness-review.ts": [has("<readiness-review")],
  "map/client.ts": [is("consistency-map")],
  "results/client.ts": [has(" data-unit-end=")],
  "results/practice-client.ts": [is("practice")],
  "drill/client.ts": [has("<fieldbook-drill")],
  "history/client.ts": [is("check")],
  "playground/client.ts": [is("playground")],
  "lesson/client.ts": [under("lab")],
  "workbench/client.ts": [has("<fieldbook-workbench")],
};

/** Stylesheets that only some pages load, after `site.css`, by their path in `src/features`. */
const pageStyles: Readonly<Record<string, readonly Condition[]>> = {
  "answers/answers.css": [is("answers"), under("answers")],
  "course/short-book.css": [is("short-book"), is("course")],
  "tracks/track.css": [isTrack],
  "pages/pages.css": [is("pages"), isChangedAnswer, ({ chapter }) => chapter?.isEditionPage === true],
  "pages/company-home.css": [has('<div class="company-home')],
  "pages/neighbors.css": [({ neighbors }) => neighbors !== undefined],
  "incident/incident.css": [has('class="incident"')],
  "rehearsal/timeline.css": [has('class="rehearsal-timeline"')],
  "rehearsal/game.css": [has('<div class="game"')],
  "results/gallery.css": [has('class="gallery')],
  "puzzle/picture.css": [has('class="gallery'), is("index")],
  "stage/card.css": [has(" data-card=")],
  "breach/breach.css": [has('data-subject="breach"')],
  "breach/breach-spread.css": [has('data-subject="breach"')],
  "puzzle/puzzle.css": [has('data-subject="puzzle"')],
  "hunt/hunt.css": [has('data-subject="hunt"')],
  "hunt/charts.css": [has('data-subject="hunt"')],
};

export const allPageStyles: readonly string[] = Object.keys(pageStyles);

export const listPageStyles = (page: Page): readonly string[] =>
  allPageStyles.filter((sheet) => pageStyles[sheet]!.some((matches) => matches(page)));

/** The scripts of the standalone claim pages. Each must also be in `pageScripts`. */
export const embedScripts: readonly string[] = ["reading/keep-fields.ts", "claim/client.ts", "scene/client.ts"];
export const evidenceScripts: readonly string[] = ["claim/client.ts", "threads/client.ts"];

export const listPageScripts = (page: Page): readonly string[] =>
  Object.keys(pageScripts).filter((script) => pageScripts[script]!.some((matches) => matches(page)));
