import { ContentError } from "../content-error.ts";
import { parseGlossary } from "../assemble/glossary.ts";
import type { Glossary } from "../assemble/glossary.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { nameSources, parseSources } from "../assemble/sources.ts";
import type { Sources } from "../assemble/sources.ts";
import type { BaseTexts } from "./base-texts.ts";
import type { EditionPlan } from "./edition-file.ts";
import type { EditionDir } from "./edition-dir.ts";
import { getAdditionState } from "./override.ts";
import type { Override, PinnedText } from "./override.ts";
import { pinSource, pinTerm } from "./pins.ts";

interface EditionGlossary {
  readonly glossary: Glossary;
  readonly sources: Sources;
  readonly overrides: readonly Override[];
}

/**
 * Merges the edition's terms and sources into the base's. Replacing an existing entry must be explicit.
 *
 * @throws ContentError
 */
export function overlayGlossary(
  baseVocabulary: Vocabulary,
  plan: EditionPlan,
  dir: EditionDir,
  base: BaseTexts,
): EditionGlossary {
  const edition = {
    terms: dir.has("glossary.yaml")
      ? parseGlossary(dir.read("glossary.yaml"), dir.resolvePath("glossary.yaml"))
      : new Map<string, never>(),
    sources: dir.has("sources.yaml")
      ? parseSources(dir.read("sources.yaml"), dir.resolvePath("sources.yaml"))
      : new Map<string, never>(),
  };
  const context = { plan, dir, base };
  const terms = collectOverrides("terms", edition.terms, baseVocabulary.glossary, pinTerm, context);
  const sources = collectOverrides("sources", edition.sources, baseVocabulary.sources, pinSource, context);
  return {
    glossary: new Map([...baseVocabulary.glossary, ...edition.terms]),
    sources: nameSources(
      [...new Map([...baseVocabulary.sources, ...edition.sources])].map(([key, { entry }]) => [key, entry]),
    ),
    overrides: [...terms, ...sources],
  };
}

interface OverlayContext {
  readonly plan: EditionPlan;
  readonly dir: EditionDir;
  readonly base: BaseTexts;
}

function collectOverrides<Entry>(
  list: "terms" | "sources",
  editionEntries: ReadonlyMap<string, Entry>,
  baseEntries: ReadonlyMap<string, Entry>,
  pinOf: (entry: Entry, pin?: string) => PinnedText,
  { plan, dir, base }: OverlayContext,
): readonly Override[] {
  const file = list === "terms" ? "glossary.yaml" : "sources.yaml";
  const target = list === "terms" ? "term" : "source";
  const listed = new Set((plan[list] ?? []).map(({ replace }) => replace));
  const added = [...editionEntries].flatMap(([key, entry]): Override[] => {
    if (listed.has(key)) return [];
    const location = { path: dir.resolvePath(file), line: 1 };
    const ours = pinOf(entry).text;
    const existing = baseEntries.get(key);
    const baseState = getAdditionState(existing === undefined ? undefined : pinOf(existing));
    return [{ edition: plan.title, target, id: key, action: "add", why: "", location, ...baseState, ours }];
  });
  const replaced = (plan[list] ?? []).map(({ replace: key, pin, why }, index): Override => {
    const location = plan.locationOf(list, index);
    const entry = editionEntries.get(key);
    const baseEntry = baseEntries.get(key);
    if (entry === undefined) {
      const hint = `Add it there, or remove this entry.`;
      throw new ContentError(location, `${dir.resolvePath(file)} has no ${target} "${key}".`, hint);
    }
    if (baseEntry === undefined && base.text(pin) === undefined) {
      const hint = "Remove this entry. New items don't need one.";
      throw new ContentError(location, `The base has no ${target} "${key}".`, hint);
    }
    const current = baseEntry === undefined ? undefined : pinOf(baseEntry, pin);
    return {
      edition: plan.title,
      target,
      id: key,
      action: "replace",
      why,
      location,
      entry: [list, index],
      ...base.checkPin(pin, current, location),
      now: current,
      ours: pinOf(entry).text,
    };
  });
  return [...added, ...replaced];
}
