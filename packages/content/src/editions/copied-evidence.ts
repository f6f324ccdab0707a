/** An edition's text often starts as a copy of ours. Our test results don't carry over, because we never ran the copy. */
import type { Paragraph, PhrasingContent, RootContent } from "mdast";
import type { Chapter } from "../chapter.ts";
import { isBasis, untestedBasis } from "../parse/basis.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { splitWords } from "./find-block.ts";
import { readReleasedAnswers } from "./released-book.ts";

type Sentence = readonly PhrasingContent[];

/** The chapter that the text was written for. */
type Home = Pick<Chapter, "id"> & Partial<Pick<Chapter, "blocks">>;

/** The lines that `fieldbook docs` generates, in each release and language. An author can use the same labels. */
const generatedNotes = [
  /^Rehearsal: (?:Restored service in [^.]+\. Run on \S+ with .+?\.|Not run: there’s no rehearsal result [^.]+\.)(?: To rehearse it on Linux, run [^.]+\.)?(?= |$)/,
  /^Rehearsal: (?:Dienst bei [^.]+\. Am \S+ mit .+? ausgeführt\.|Nicht ausgeführt: Für diese Fassung [^.]+\.)(?: Zum Proben unter Linux: [^.]+\.)?/,
  /^Review status: (?:\(the handbook's text only\) )?(?:Drafted and checked by a model; not yet reviewed by a person\.|(?:Owner: .+?\. )?(?:Not yet reviewed by a person\.|Reviewed by .+? The next review is due by \S+))/,
  /^Test status: (?:No automated test|Kein automatischer Test|(?:Rehearsed with|Parts tested with|Geprobt mit|In Teilen getestet mit) .+?)\.(?= |$)/,
];

const sentenceBreak = /(?<=[.?!]\s)/;

function splitSentences(nodes: readonly PhrasingContent[]): readonly Sentence[] {
  const sentences: PhrasingContent[][] = [[]];
  for (const node of nodes) {
    const pieces = node.type === "text" ? node.value.split(sentenceBreak).map((value) => ({ ...node, value })) : [node];
    for (const piece of pieces) {
      sentences.at(-1)!.push(piece);
      if (piece.type === "text" && /[.?!]\s$/.test(piece.value)) sentences.push([]);
    }
  }
  return sentences.filter((sentence) => sentence.length > 0);
}

const toText = (children: Sentence): string =>
  toCanonicalText({ type: "paragraph", children: [...children] }).replaceAll("\n", " ");

/** Reduces a text to its words, with a bar on each side of every sentence: "|we ran it|the rest is ours|". */
const toKey = (text: string): string =>
  `|${text
    .split(sentenceBreak)
    .map((sentence) => splitWords(sentence).join(" "))
    .join("|")}|`;

/** `fieldbook docs` prints a citation as a link in parentheses. */
const removeCitations = (sentence: Sentence): Sentence =>
  sentence.filter((node, index) => {
    const previous = sentence[index - 1];
    return node.type !== "link" || previous?.type !== "text" || !previous.value.endsWith("(");
  });

/** The words that make a match a copy. An author can arrive at "Our judgment." or "We ran every step." alone. */
const minCopiedWords = { sameChapter: 4, elsewhere: 10 };

/** Returns the sentences that come from one of the handbook's "Basis" paragraphs, in this release or an earlier one. */
function findCopiedBasis(sentences: readonly Sentence[], home: Home, vocabulary: Vocabulary): readonly Sentence[] {
  const current = home.blocks?.filter((block) => isBasis(block) && block.override === undefined) ?? [];
  const bases = [
    ...current.map(({ text }) => ({ id: home.id, text })),
    ...Object.entries(readReleasedAnswers(vocabulary).bases).flatMap(([id, lines = ""]) =>
      lines.split("\n").map((text) => ({ id, text })),
    ),
  ];
  const keys = new Map(sentences.map((item) => [item, [item, removeCitations(item)].map(toText).map(toKey)]));
  return bases.flatMap(({ id, text }) => {
    const basisKey = toKey(text.slice("Basis: ".length));
    const copied = sentences.filter((item) => keys.get(item)!.some((key) => basisKey.includes(key)));
    const minWords = id === home.id ? minCopiedWords.sameChapter : minCopiedWords.elsewhere;
    return splitWords(toText(copied.flat())).length >= minWords ? copied : [];
  });
}

function reviseParagraph(node: Paragraph, home: Home, vocabulary: Vocabulary): readonly Paragraph[] {
  const [label, ...body] = node.children;
  if (label?.type !== "strong") return [node];
  const sentences = splitSentences(body);
  const rebuild = (value: string, rest: readonly Sentence[]): Paragraph[] => [
    { ...node, children: [label, { type: "text", value }, ...rest.flat()] },
  ];
  if (toCanonicalText(label) === "Basis:") {
    const copied = findCopiedBasis(sentences, home, vocabulary);
    const own = sentences.filter((sentence) => !copied.includes(sentence));
    return copied.length === 0 ? [node] : rebuild(` ${untestedBasis}${own.length > 0 ? " " : ""}`, own);
  }
  const text = toText(node.children);
  const note = generatedNotes.map((pattern) => pattern.exec(text)?.[0]).find((match) => match !== undefined);
  if (note === undefined) return [node];
  const own = sentences.filter((sentence) => !note.includes(toText(sentence)));
  return own.length === 0 ? [] : rebuild(" ", own);
}

/** Returns a top-level node without the sentences of ours that report a test or a review. The author's own stay. */
export const removeCopiedEvidence = (node: RootContent, home: Home, vocabulary: Vocabulary): readonly RootContent[] =>
  node.type === "paragraph" ? reviseParagraph(node, home, vocabulary) : [node];
