import { stemmer } from "stemmer";

const stopWords = new Set(
  `a about after also am an and any are aren as at be because been before being but by can could did didn do does doesn
  don each even for from get gets got had has have how i if in into is isn it its me my of on or our should shouldn so some still
  than that the their them then there these they this those to too us vs was we were what when where which while who why
  will with would you your`.split(/\s+/),
);

/** A letter of a script that doesn't put spaces between words, or that attaches particles to them, as Korean does. */
export const unspacedLetter =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;

const ignoreCase = (source: string): string =>
  source.replaceAll(/(?<!\\)[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`);

/** "Log in," "signed out," and the like, which have nothing to do with logs or signatures. */
const loginVerb = ignoreCase(
  [
    String.raw`(?:log(?:ged|ging)?|sign(?:ed|ing)?)(?:[- ]out|-in)\b`,
    String.raw`sign(?:ed|ing)? in(?:to)?\b`,
    // "The log in Kafka" and "logging in production" are about logs, so the words around it have to show a verb.
    String.raw`log(?<=(?:n['’]?t|not|can|to) log)(?<!what (?:not )?to log) in(?:to)?\b`,
    String.raw`log(?:ged|ging)? in\b(?! (?!(?:to|with|as|at|and|or|but|after|since|from|via|for|when|again|is|fails?)\b)\S)`,
  ].join("|"),
);

/**
 * A run of unspaced letters, or a word, including an ending such as "'s". "On-call" and "log in" are each one word,
 * because "on" and "in" alone are stop words.
 */
export const wordPattern = new RegExp(
  String.raw`(?:(?:[Oo]n[- ][Cc]all|ON[- ]CALL)\b|${loginVerb}|(?:[a-zA-Z\d]|(?!${unspacedLetter.source})[\p{L}\p{M}\p{N}])+)(?:['’][a-z]{1,2}(?![\p{L}\p{N}]))?|${unspacedLetter.source}+`,
  "gu",
);

/** Gives text that reads the same one spelling: no full-width forms, ligatures, soft hyphens, or dots in "S.L.A." */
export const foldText = (text: string): string =>
  text
    .replaceAll(/[\u00AD\u200B\u2060™]/g, "")
    .normalize("NFKC")
    .replaceAll("\u2010", "-")
    .replaceAll(/\b[A-Z](?:\.[A-Z])+\b/g, (acronym) => acronym.replaceAll(".", ""));

export const splitWords = (text: string): string[] => foldText(text).match(wordPattern) ?? [];

/** The letters that Unicode doesn't split into a base letter and an accent. */
const plainLetters: Readonly<Record<string, string>> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i" };

/** Lowercases a word, and drops its accents, separators, and any ending after an apostrophe. */
export const normalizeWord = (word: string): string =>
  word
    .normalize("NFD")
    .replaceAll(/[\p{M} -]|['’].*/gu, "")
    .toLowerCase()
    .replaceAll(/[ßæœøłđı]/g, (letter) => plainLetters[letter]!);

/** Without a dictionary, any two neighboring letters may be a word, and so may one Chinese character. */
function toBigrams(run: string): string[] {
  const letters = Array.from(run);
  if (letters.length === 1) return letters;
  return [...letters.slice(1).map((letter, index) => letters[index]! + letter), ...(run.match(/\p{sc=Han}/gu) ?? [])];
}

/** Other names for exactly the same thing. */
const aliases = new Map([
  ["db", "database"],
  ["dbs", "database"],
  ["k8s", "kubernetes"],
  ["mongo", "mongodb"],
  ["postgres", "postgresql"],
  ["prod", "production"],
  // These are `loginVerb`'s spellings, once their spaces are gone.
  ...["log", "logged", "logging", "sign", "signed", "signing"].flatMap((verb): [string, string][] => [
    [`${verb}in`, "login"],
    [`${verb}into`, "login"],
    [`${verb}out`, "logout"],
  ]),
]);

const fullNames = new Set(aliases.values());

/** The boundaries in `maxRetries`, `HighCPU`, and `HTTPServer`, but not in `MySQL` or `SLOs`. */
const caseBoundary = /(?<=[a-z\d])(?=[A-Z][a-z])|(?<=[A-Za-z][a-z]{2})(?=[A-Z]{2})|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})/;

export const splitCamelCase = (word: string): string[] =>
  fullNames.has(word.toLowerCase()) ? [word] : word.split(caseBoundary);

function stemWord(word: string): readonly string[] {
  if (unspacedLetter.test(word)) return toBigrams(word);
  const parts = splitCamelCase(word);
  return (parts.length > 1 ? [word, ...parts] : parts)
    .map(normalizeWord)
    .filter((part) => part !== "" && !stopWords.has(part))
    .map((part) => stemmer(aliases.get(part) ?? part));
}

/** Stemming every occurrence of a word would take most of the time for an index or an excerpt. */
const termsByWord = new Map<string, readonly string[]>();
const maxCachedWords = 50_000;

/** Returns a word's stems: none for a stop word, and both the whole and its parts for `maxRetries`. */
export function toTerms(word: string): readonly string[] {
  const cached = termsByWord.get(word);
  if (cached !== undefined) return cached;
  if (termsByWord.size >= maxCachedWords) termsByWord.clear();
  const terms = stemWord(word);
  termsByWord.set(word, terms);
  return terms;
}

const everydayTerms = new Set(
  `actually affect all avoid best better between cause consider deal difference during enough good handle happen idea
  just keep make many more much need no not now off ok one only out over practice really recommend right same something
  suggest two up use very want way whenever without worse`
    .split(/\s+/)
    .flatMap(toTerms),
);

/** Everyday words say little about a question's topic, even if they're rare in the handbook. */
export const getTermWeight = (term: string): number => (everydayTerms.has(term) ? 0.5 : 1);
