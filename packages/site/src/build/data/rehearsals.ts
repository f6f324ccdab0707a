/** The rehearsals that the book's runbooks name. */
import { bookDir } from "@fieldbook/book/dir";
import { chapterUrl, listAnswerPages } from "@fieldbook/content";
import type { Book, Chapter } from "@fieldbook/content";
import { listRehearsals } from "@fieldbook/content/rehearsals";
import type { Rehearsal, RehearsalCard } from "@fieldbook/content/rehearsals";
import type { ResumeStep } from "../../features/course/resume-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { rehearsalText } from "../../shared/i18n/rehearsal-text.ts";

export interface RehearsalOffer {
  readonly name: string;
  readonly title: string;
  /** "Easy · 7 variations" */
  readonly note: string;
  readonly command: string;
  readonly pageId: string;
  readonly url: string;
  readonly runbookUrl: string;
  readonly runbookTitle: string;
  readonly hasWorkedSolution: boolean;
  readonly card: RehearsalCard;
}

const difficulties = { easy: "Easy", medium: "Medium", hard: "Hard" };
const rehearsalsByChapter = new WeakMap<Chapter, readonly Rehearsal[]>();

export function getRehearsals(chapter: Chapter): readonly Rehearsal[] {
  const rehearsals = rehearsalsByChapter.get(chapter) ?? listRehearsals(bookDir, chapter);
  rehearsalsByChapter.set(chapter, rehearsals);
  return rehearsals;
}

export const getRehearsalCommand = ({ name }: Pick<Rehearsal, "name">): string => `fieldbook rehearse ${name}`;

/** Lists the rehearsals that a chapter offers. */
export const listRehearsalOffers = (chapter: Chapter, book: Book): readonly RehearsalOffer[] =>
  getRehearsals(chapter).flatMap((rehearsal) => {
    const { name, basisId, card } = rehearsal;
    if (card === undefined || chapter.isEditionPage === true) return [];
    const answer = listAnswerPages(book).find((page) => page.chapter === chapter && page.anchors.has(basisId));
    const pageId = `practice/rehearse-${name}`;
    return {
      name,
      title: card.summary,
      note: `${difficulties[card.difficulty]} · ${card.variations} variations`,
      command: getRehearsalCommand(rehearsal),
      pageId,
      url: `/${pageId}/`,
      runbookUrl: answer === undefined ? chapterUrl(chapter.id, basisId) : chapterUrl(answer.id),
      runbookTitle: rehearsal.title,
      hasWorkedSolution: rehearsal.hasWorkedSolution,
      card,
    };
  });

/** Lists an offer for every runbook that names a rehearsal. */
export const listOffersByRunbook = (book: Book): readonly RehearsalOffer[] =>
  book.parts.flatMap(({ chapters }) => chapters.flatMap((chapter) => listRehearsalOffers(chapter, book)));

/** Lists each rehearsal once, from easiest to hardest. Several runbooks can name the same one. */
export function listAllRehearsalOffers(book: Book): readonly RehearsalOffer[] {
  const offers = listOffersByRunbook(book);
  return offers
    .filter((offer) => offer === offers.find(({ name }) => name === offer.name))
    .toSorted((a, b) => a.card.order - b.card.order);
}

export const recordedGamePageId = "practice/watch-a-rehearsal";

/** Returns the rehearsal that the recorded game plays, unless an edition has removed it. */
export const findRecordedRehearsal = (book: Book): RehearsalOffer | undefined =>
  listAllRehearsalOffers(book).find(({ name }) => name === "checkout");

/** Returns a sentence that links to the recorded game, after a space. It's empty if there's no such page. */
export const renderGameInvitation = (book: Book): string =>
  findRecordedRehearsal(book) === undefined ? "" : ` You can <a href="/${recordedGamePageId}/">watch a game</a> first.`;

/** Returns what to do after the last lesson: the easiest rehearsal, unless an edition has removed them all. */
export function findStepAfterBook(book: Book): Pick<ResumeStep, "url" | "title" | "meta"> {
  const [offer] = listAllRehearsalOffers(book);
  return offer === undefined
    ? { url: "/practice/", title: "Pick something to practice", meta: labels.practice }
    : { url: offer.url, title: offer.title, meta: rehearsalText.kind };
}
