/** The stock rehearsals: those that the book's runbooks name, and those that are written in Markdown. */
import { bookDir } from "@fieldbook/book/dir";
import { chapterUrl, listAnswerPages } from "@fieldbook/content";
import type { Book, Chapter } from "@fieldbook/content";
import { findPageFile } from "@fieldbook/content/edition-incidents";
import { listRehearsals } from "@fieldbook/content/rehearsals";
import type { Rehearsal, RehearsalCard } from "@fieldbook/content/rehearsals";
import { listStockIncidentFiles, readStockIncidentCard } from "@fieldbook/content/stock-incidents";
import type { StockIncidentCard } from "@fieldbook/content/stock-incidents";
import { pluralize } from "@fieldbook/kernel/internal";
import assert from "node:assert";
import type { ResumeStep } from "../../features/course/resume-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { rehearsalText } from "../../shared/i18n/rehearsal-text.ts";

interface Offer {
  readonly name: string;
  readonly title: string;
  readonly alert: string;
  readonly difficulty: RehearsalCard["difficulty"];
  /** "Easy · 7 variations" */
  readonly note: string;
  readonly command: string;
  readonly pageId: string;
  readonly url: string;
}

/** A rehearsal with a runbook, and a stored result. */
export interface RunbookOffer extends Offer {
  readonly kind: "runbook";
  readonly runbookUrl: string;
  readonly runbookTitle: string;
  readonly hasWorkedSolution: boolean;
  readonly card: RehearsalCard;
}

/** A rehearsal that's written in Markdown. It has a lesson instead. */
export interface LessonOffer extends Offer {
  readonly kind: "lesson";
  readonly chapter: Chapter;
  readonly card: StockIncidentCard;
}

export type RehearsalOffer = RunbookOffer | LessonOffer;

/** The handbook, or an edition with its ordinary pages. */
type BookWithPages = Book & { readonly pages?: readonly Chapter[] };

/** From easiest to hardest. */
const difficulties = { easy: "Easy", medium: "Medium", hard: "Hard" };
const rehearsalsByChapter = new WeakMap<Chapter, readonly Rehearsal[]>();

export function getRehearsals(chapter: Chapter): readonly Rehearsal[] {
  const rehearsals = rehearsalsByChapter.get(chapter) ?? listRehearsals(bookDir, chapter);
  rehearsalsByChapter.set(chapter, rehearsals);
  return rehearsals;
}

export const getRehearsalCommand = ({ name }: Pick<Rehearsal, "name">): string => `fieldbook rehearse ${name}`;

const cardsByBook = new WeakMap<Book["parts"], readonly StockIncidentCard[]>();

/** Lists the stock Markdown incidents. As in the CLI, an edition's incident with the same name takes one's place. */
export function listStockIncidentCards({ parts, pages = [] }: BookWithPages): readonly StockIncidentCard[] {
  const cards =
    cardsByBook.get(parts) ?? listStockIncidentFiles(bookDir).map((name) => readStockIncidentCard(bookDir, name));
  cardsByBook.set(parts, cards);
  const ownFiles = pages.flatMap(({ incident }) => incident?.file ?? []);
  return cards.filter(({ name }) => findPageFile(name, ownFiles) === undefined);
}

export const getStockIncidentCommand = (card: StockIncidentCard): string =>
  getRehearsalCommand(card) + (card.archiveHosts.length === 0 ? "" : " --fetch");

function createOffer(
  name: string,
  { alert, difficulty, variations }: Pick<RehearsalCard, "alert" | "difficulty" | "variations">,
): Omit<Offer, "title" | "command"> {
  const pageId = `practice/rehearse-${name}`;
  const note = `${difficulties[difficulty]} · ${pluralize(variations, "variation")}`;
  return { name, alert, difficulty, note, pageId, url: `/${pageId}/` };
}

const listRunbookOffers = (chapter: Chapter, book: Book): readonly RunbookOffer[] =>
  getRehearsals(chapter).flatMap((rehearsal) => {
    const { name, basisId, card } = rehearsal;
    if (card === undefined || chapter.isEditionPage === true) return [];
    const answer = listAnswerPages(book).find((page) => page.chapter === chapter && page.anchors.has(basisId));
    return {
      kind: "runbook",
      ...createOffer(name, card),
      title: card.summary,
      command: getRehearsalCommand(rehearsal),
      runbookUrl: answer === undefined ? chapterUrl(chapter.id, basisId) : chapterUrl(answer.id),
      runbookTitle: rehearsal.title,
      hasWorkedSolution: rehearsal.hasWorkedSolution,
      card,
    };
  });

const listLessonOffers = (chapter: Chapter, book: BookWithPages): readonly LessonOffer[] =>
  listStockIncidentCards(book)
    .filter((card) => card.chapter === chapter.id)
    .map((card) => {
      const { name, title, difficulty } = card;
      assert(difficulty !== undefined, `book/rehearsals/${name}.md needs difficulty= on its first fault block.`);
      const command = getStockIncidentCommand(card);
      return { kind: "lesson", ...createOffer(name, { ...card, difficulty }), title, command, chapter, card };
    });

/** Lists the rehearsals that a chapter offers. */
export const listRehearsalOffers = (chapter: Chapter, book: BookWithPages): readonly RehearsalOffer[] => [
  ...listRunbookOffers(chapter, book),
  ...listLessonOffers(chapter, book),
];

/** Lists an offer for every runbook that names a rehearsal. */
export const listOffersByRunbook = (book: Book): readonly RunbookOffer[] =>
  book.parts.flatMap(({ chapters }) => chapters.flatMap((chapter) => listRunbookOffers(chapter, book)));

const rankDifficulty = ({ difficulty }: Offer): number => Object.keys(difficulties).indexOf(difficulty);

/** Lists each rehearsal once, from easiest to hardest. Several runbooks can name the same one. */
export function listAllRehearsalOffers(book: BookWithPages): readonly RehearsalOffer[] {
  const offers = listOffersByRunbook(book);
  const withRunbook = offers
    .filter((offer) => offer === offers.find(({ name }) => name === offer.name))
    .toSorted((a, b) => a.card.order - b.card.order);
  const withLesson = book.parts.flatMap(({ chapters }) =>
    chapters.flatMap((chapter) => listLessonOffers(chapter, book)),
  );
  return [...withRunbook, ...withLesson].toSorted((a, b) => rankDifficulty(a) - rankDifficulty(b));
}

export const recordedGamePageId = "practice/watch-a-rehearsal";

/** Returns the rehearsal that the recorded game plays, unless an edition has removed it. */
export const findRecordedRehearsal = (book: Book): RehearsalOffer | undefined =>
  listAllRehearsalOffers(book).find(({ name }) => name === "checkout");

/** Returns a sentence that links to the recorded game, after a space. It's empty if there's no such page. */
export const renderGameInvitation = (book: Book): string =>
  findRecordedRehearsal(book) === undefined ? "" : ` You can <a href="/${recordedGamePageId}/">watch a game</a> first.`;

/** Returns what to do after the last lesson: the easiest rehearsal, unless an edition has removed them all. */
export function findStepAfterBook(book: BookWithPages): Pick<ResumeStep, "url" | "title" | "meta"> {
  const [offer] = listAllRehearsalOffers(book);
  return offer === undefined
    ? { url: "/practice/", title: "Pick something to practice", meta: labels.practice }
    : { url: offer.url, title: offer.title, meta: rehearsalText.kind };
}
