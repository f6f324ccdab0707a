/** Recognizes the handbook's own sentences that report a test or a review. Only exact copies match. */
import type { Chapter } from "../chapter.ts";
import { basisQualifier, isBasis } from "../parse/basis.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { splitWords } from "./find-block.ts";
import { readReleasedAnswers } from "./released-book.ts";

/** The chapter that an edition's text was written for. */
export type SourceChapter = Pick<Chapter, "id"> & Partial<Pick<Chapter, "blocks">>;

/** @param label The label that the sentence follows, such as "Basis". */
export type EvidenceMatcher = (label: string, sentence: string) => boolean;

/** The results that `fieldbook docs` prints, and its offer to rehearse our steps, in each release and language. */
const generatedResults = [
  /^Restored service in (?:all \d+ complications|\d+ of \d+ complications, and stopped safely in \d+)\.$/,
  /^Dienst bei (?:allen \d+ Komplikationen wiederhergestellt|\d+ von \d+ Komplikationen wiederhergestellt, bei \d+ sicher angehalten)\.$/,
  /^(?:This result is for the worked solution|Dieses Ergebnis gilt für die Musterlösung)\.$/,
  /^(?:To rehearse it on Linux, run|Zum Proben unter Linux:) (?:npx )?fieldbook rehearse [a-z-]+\.$/,
  /^Drafted and checked by a model; not yet reviewed by a person\.$/,
];

/** These only match if every tool that they list is one that we tested with, in the same version. */
const generatedToolLists = [
  /^(?:Run on \d{4}-\d\d-\d\d with|Rehearsed with|Parts tested with|Geprobt mit|In Teilen getestet mit) (?<list>.+)\.$/,
  /^Am \d{4}-\d\d-\d\d mit (?<list>.+) ausgeführt\.$/,
];

/** The words that our "Basis" paragraphs use for a test or its result. */
const testWords = new Set(
  `caught checked confirmed crashed created deadlocked denied drained emptied forced found got killed killing locked
  measured moved promoted ran rehearsed renewed repeated replayed reported reproduced restarted saw simulated simulates
  sold stand stands stood survived tested took turned`.split(/\s+/),
);

/** Distinguishes "We ran step 1, but haven't run step 2" from "We haven't tested it" and "The rest is our judgment." */
const reportsTest = (sentence: string): boolean =>
  splitWords(sentence.replaceAll(/n['’]t .*?(?=, (?:and|but) |$)/g, "")).some((word) => testWords.has(word));

/** A company can write "We ran every step." by itself, so a short sentence only counts in the chapter that has it. */
const minWordsInOtherChapters = 10;

const toKey = (sentence: string): string => splitWords(sentence).join(" ");

function listBasisSentences(chapter: SourceChapter, vocabulary: Vocabulary): readonly string[] {
  const current = chapter.blocks?.filter((block) => isBasis(block) && block.override === undefined) ?? [];
  const released = Object.entries(readReleasedAnswers(vocabulary).bases).flatMap(([id, lines = ""]) =>
    lines.split("\n").map((text) => ({ id, text })),
  );
  return [...current.map(({ text }) => ({ id: chapter.id, text })), ...released].flatMap(({ id, text }) =>
    text
      .slice("Basis: ".length)
      .split(/(?<=[.?!])\s/)
      .filter((item) => reportsTest(item) && (id === chapter.id || splitWords(item).length >= minWordsInOtherChapters)),
  );
}

export function createEvidenceMatcher(chapter: SourceChapter, vocabulary: Vocabulary): EvidenceMatcher {
  let basisKeys: ReadonlySet<string> | undefined;
  return (label, text) => {
    const sentence = text.startsWith(`${basisQualifier} `) ? text.slice(basisQualifier.length + 1) : text;
    if (label === "Basis") {
      basisKeys ??= new Set(listBasisSentences(chapter, vocabulary).map(toKey));
      return basisKeys.has(toKey(sentence));
    }
    const list = generatedToolLists.map((pattern) => pattern.exec(sentence)?.groups?.["list"]).find(Boolean);
    if (list === undefined) return generatedResults.some((pattern) => pattern.test(sentence));
    const { tools } = readReleasedAnswers(vocabulary);
    return list.split(", ").every((tool) => tools.includes(tool));
  };
}
