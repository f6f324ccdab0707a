import { getFileName, joinPhrasalVerbs } from "./company-rank.ts";
import { Compounds } from "./compounds.ts";
import type { StoredCompounds } from "./compounds.ts";
import { ErrorIndex, removeVariables } from "./error-index.ts";
import type { SearchEntry } from "./sections.ts";
import { TermIndex } from "./term-index.ts";
import type { StoredTerms } from "./term-index.ts";

const codeWeight = 0.25;
const headingWeight = 3;

/** A `SectionIndex` as JSON. */
export interface StoredSections {
  readonly entries: SearchEntry[];
  readonly compounds: StoredCompounds;
  readonly promptOwners: number[];
  readonly texts: StoredTerms;
  readonly prompts: StoredTerms;
  readonly pageNames: StoredTerms;
}

/** Everything that a search computes before it has a query. */
export class SectionIndex {
  readonly entries: SearchEntry[];
  readonly compounds: Compounds;
  readonly errors = new ErrorIndex<SearchEntry>();
  readonly texts: TermIndex;
  /** Each question and heading on its own, so that words count more when they appear in the same one. */
  readonly prompts: TermIndex;
  /** The position of each prompt's entry. */
  readonly promptOwners: number[];
  /** Each company section's page title and file name, or an override's heading. */
  readonly pageNames: TermIndex;

  /** Takes ownership of the stored arrays. */
  constructor(stored?: StoredSections) {
    this.entries = stored?.entries ?? [];
    this.compounds = new Compounds(stored?.compounds);
    this.promptOwners = stored?.promptOwners ?? [];
    this.texts = new TermIndex(stored?.texts);
    this.prompts = new TermIndex(stored?.prompts);
    this.pageNames = new TermIndex(stored?.pageNames);
    for (const entry of this.entries) for (const error of entry.errors ?? []) this.errors.add(entry, error);
  }

  toJSON(): StoredSections {
    return {
      entries: this.entries,
      compounds: this.compounds.toJSON(),
      promptOwners: this.promptOwners,
      texts: this.texts.toJSON(),
      prompts: this.prompts.toJSON(),
      pageNames: this.pageNames.toJSON(),
    };
  }

  add(entries: readonly SearchEntry[]): this {
    for (const entry of entries) {
      const { title, heading, text, lead = "", warning = "", code = "", errors = [] } = entry;
      for (const error of errors) this.errors.add(entry, error);
      // Another version of a program may word its error a little differently.
      const questions = [...(entry.questions ?? []), ...errors.map(removeVariables)];
      const isOwn = entry.company !== undefined;
      const pageName = isOwn ? [title, getFileName(entry), ...joinPhrasalVerbs(title)] : [title];
      const nouns = isOwn ? joinPhrasalVerbs(heading) : [];
      // The page's title gives a heading such as "Troubleshooting" its subject.
      this.texts.add([
        [[...pageName, ...questions, text].join("\n"), 1],
        [[heading, ...nouns].join("\n"), headingWeight],
        // An answer's opening is also in its text, so it counts twice. The rest is mostly exceptions.
        [`${lead}\n${warning}`, 1],
        [code, codeWeight],
      ]);
      for (const prompt of [heading, ...questions]) {
        this.prompts.add([[prompt, 1]]);
        this.promptOwners.push(this.entries.length);
      }
      // A chapter's title says little about one changed passage.
      const name = entry.isOverride ? [heading, ...nouns] : pageName;
      this.pageNames.add(isOwn ? [[name.join("\n"), 1]] : []);
      this.compounds.add(heading);
      this.entries.push(entry);
    }
    return this;
  }
}
