import { hashText } from "@fieldbook/kernel";
import type { Drill } from "./drill.ts";

/** Returns the variant of a drill, or of its outcomes, that an attempt plays. Attempt 0 plays the first. */
export function pickVariant<Base extends { readonly variants?: readonly Base[] }>(base: Base, attempt: number): Base {
  const variants = [base, ...(base.variants ?? [])];
  return variants[attempt % variants.length]!;
}

export const listVariants = (drill: Drill): readonly Drill[] => [drill, ...drill.variants];

/** Answers and actions are hashed with their former key, so that published and printed drills keep their order. */
const serialize = (item: unknown): string => JSON.stringify(item).replaceAll(/"(?:text|description)":/g, '"says":');

/** Returns items in an order that depends on the attempt and on their content, so that position is no hint. */
export const shuffle = <Item>(items: readonly Item[], attempt: number): readonly Item[] =>
  items
    .map((item) => ({ item, key: hashText(`${attempt} ${serialize(item)}`) }))
    .toSorted((a, b) => a.key - b.key)
    .map(({ item }) => item);
