import { listAnswerPages } from "@fieldbook/content";
import { getDatabaseReports } from "../data/database-reports.ts";
import type { Manual } from "../data/manuals.ts";
import { reuseRendered } from "../result-store/reuse-rendered.ts";
import type { SiteBook } from "../data/site-book.ts";
import { renderStepEnd } from "../sections/step-end.ts";
import { aboutPage } from "./about-page.ts";
import { buildAlertsPage } from "./alerts-page.ts";
import { buildAnswerPage } from "./answer-page.ts";
import { buildAnswersPage } from "./answers-page.ts";
import { buildChangelogPage } from "./changelog-page.ts";
import { buildChangesPage } from "./changes-page.ts";
import { buildChapterPage } from "./chapter-page.ts";
import { buildCheckPage } from "./check-page.ts";
import { buildDatabasePages } from "./database-pages.ts";
import { buildDocsPages } from "./docs-pages.ts";
import { buildToolsPage } from "./tools-page.ts";
import { buildDrillPages } from "./drill-pages.ts";
import { buildDuePage } from "./due-page.ts";
import { buildEditionPages } from "./edition-page.ts";
import { buildExercisePages } from "./exercises-page.ts";
import { buildHomePage } from "./home-page.ts";
import { buildLabPages } from "./lab-pages.ts";
import { buildIncidentsPage } from "./lookup-pages.ts";
import { buildMapPage } from "./map-page.ts";
import { listOrdinaryPageGroups } from "./ordinary-pages.ts";
import type { Page, PageGroup } from "./page.ts";
import { listPlayPageGroups } from "./play-pages.ts";
import { buildPlaygroundPage } from "./playground-page.ts";
import { buildPracticePage } from "./practice-page.ts";
import { buildRadarPage } from "./radar-page.ts";
import { buildRefresherPage, buildTakeawaysPage } from "./recall-pages.ts";
import { buildRecipesPage } from "./recipes-page.ts";
import { buildRecordedGamePages } from "./recorded-game-page.ts";
import { buildGlossaryPage, buildSourcesPage, notFoundPage } from "./reference-pages.ts";
import { buildRehearsalPages } from "./rehearsal-pages.ts";
import { buildReviewPages } from "./review-page.ts";
import { buildCoursePage, buildShortBookPage } from "./short-book-page.ts";
import { buildFollowUpPages, buildSummaryPage } from "./summary-pages.ts";
import { listTrackPageGroups } from "./track-pages.ts";
import { buildUnitPages } from "./unit-pages.ts";
import { buildVersionPages } from "./version-pages.ts";
import { buildCompanyHomePage } from "./company-home-page.ts";

const listChapters = ({ parts }: SiteBook) => parts.flatMap((part) => part.chapters);

const buildLabSteps = (book: SiteBook): readonly Page[] =>
  buildLabPages(book.engine.digest, new Map(listChapters(book).map(({ id, title }) => [id, title]))).map((page) => ({
    ...page,
    html: page.html + renderStepEnd(book.course, "lab", page.id.slice("lab/".length)),
  }));

/** Lists every page except the standalone claim pages, in the order that they're built in the background. */
export const listPageGroups = (book: SiteBook, getManuals: () => readonly Manual[]): readonly PageGroup[] => [
  book.edition?.edition.company === undefined
    ? { ids: ["index"], render: () => buildHomePage(book) }
    : { ids: ["index"], render: () => buildCompanyHomePage(book) },
  ...listChapters(book).map((chapter) => ({
    ids: [chapter.id],
    render: () => buildChapterPage(chapter, book),
  })),
  ...listOrdinaryPageGroups(book),
  ...listPlayPageGroups(book),
  { ids: ["404"], render: () => notFoundPage },
  { ids: ["about"], render: () => aboutPage },
  { ids: ["answers"], render: () => buildAnswersPage(book) },
  ...listAnswerPages(book).map((page) => ({ ids: [page.id], render: () => buildAnswerPage(page, book) })),
  { ids: ["incidents"], render: () => buildIncidentsPage(book) },
  { ids: ["alerts"], render: () => buildAlertsPage(book) },
  { ids: ["recipes"], render: () => buildRecipesPage(book) },
  { ids: ["readiness-review"], render: () => buildReviewPages(book) },
  { ids: ["consistency-map"], render: () => buildMapPage(book) },
  { ids: ["check"], render: () => buildCheckPage() },
  { ids: ["playground"], render: () => reuseRendered(["playground"], buildPlaygroundPage) },
  { ids: ["short-book"], render: () => buildShortBookPage(book) },
  { ids: ["short-book/*"], render: () => [buildTakeawaysPage(book), buildRefresherPage(book)] },
  ...listTrackPageGroups(book.course),
  { ids: ["course"], render: () => buildCoursePage(book) },
  { ids: ["course/*"], render: () => buildUnitPages(book) },
  { ids: ["practice"], render: () => buildPracticePage(book) },
  { ids: ["practice/*"], render: () => [...buildRehearsalPages(book), ...buildRecordedGamePages(book)] },
  { ids: ["exercises/*"], render: () => buildExercisePages(book) },
  { ids: ["tools"], render: () => buildToolsPage(book, getManuals()) },
  { ids: ["glossary"], render: () => buildGlossaryPage(book) },
  { ids: ["sources"], render: () => buildSourcesPage(book) },
  { ids: ["summary"], render: () => buildSummaryPage(book) },
  { ids: ["summary/*"], render: () => buildFollowUpPages(book) },
  { ids: ["changelog"], render: () => buildChangelogPage() },
  { ids: ["radar"], render: () => buildRadarPage(book) },
  { ids: ["changes"], render: () => buildChangesPage(book) },
  { ids: ["due"], render: () => buildDuePage(book) },
  { ids: ["edition"], render: () => buildEditionPages(book) },
  { ids: ["lab/*"], render: () => buildLabSteps(book) },
  { ids: ["on-call/*"], render: () => buildDrillPages(book) },
  {
    ids: ["databases", "databases/*"],
    render: () => reuseRendered(["databases"], () => buildDatabasePages(getDatabaseReports())),
  },
  { ids: ["docs/*"], render: () => buildDocsPages(getManuals()) },
  { ids: ["versions", "versions/*"], render: () => buildVersionPages(book) },
];
