import { pluralize } from "@fieldbook/kernel/internal";
import { toPrintable } from "@fieldbook/kernel/printable";

/** How a reader handled one piece of its input. */
export interface Disposition {
  /** Unresolved input was left out although it could change the result. */
  readonly status: "used" | "omitted" | "unresolved";
  /** A phrase that can follow any count, such as "deployed" or "outside the period". */
  readonly reason: string;
}

export const used = (reason = "used"): Disposition => ({ status: "used", reason });
export const omitted = (reason: string): Disposition => ({ status: "omitted", reason });
export const unresolved = (reason: string): Disposition => ({ status: "unresolved", reason });

interface Entry extends Disposition {
  readonly count: number;
  /** The first few names, for input that has names. */
  readonly examples: readonly string[];
}

/** A breakdown of all the rows, columns, spans, or other units in an input. The counts add up to `total`. */
export interface Account {
  /** A singular noun, such as "row". */
  readonly unit: string;
  readonly total: number;
  readonly entries: readonly Entry[];
}

const maxExamples = 5;
const statusOrder = ["used", "omitted", "unresolved"];

/** Builds an account by classifying every item. */
export function accountFor<Item>(
  unit: string,
  items: Iterable<Item>,
  classify: (item: Item) => Disposition,
  getName?: (item: Item) => string,
): Account {
  const entries = new Map<string, Disposition & { count: number; examples: string[] }>();
  let total = 0;
  for (const item of items) {
    const { status, reason } = classify(item);
    const key = `${statusOrder.indexOf(status)} ${reason}`;
    const entry = entries.get(key) ?? { status, reason, count: 0, examples: [] };
    entries.set(key, entry);
    entry.count += 1;
    total += 1;
    if (getName !== undefined && entry.examples.length < maxExamples) entry.examples.push(getName(item));
  }
  return { unit, total, entries: [...entries.keys()].toSorted().map((key) => entries.get(key)!) };
}

/** Tracks input through a reader with several stages, so that no stage can drop an item without giving a reason. */
export class Ledger<Item> {
  readonly #unit: string;
  readonly #items: readonly Item[];
  readonly #dispositions = new Map<Item, Disposition>();

  constructor(unit: string, items: readonly Item[]) {
    this.#unit = unit;
    this.#items = items;
  }

  /** Records how an item was handled. A later stage can overrule an earlier one. */
  record(item: Item, disposition: Disposition): void {
    this.#dispositions.set(item, disposition);
  }

  /** Filters items and records the reason for those that don't pass. */
  keep(items: readonly Item[], test: (item: Item) => boolean, otherwise: Disposition): Item[] {
    return items.filter((item) => {
      if (test(item)) return true;
      this.record(item, otherwise);
      return false;
    });
  }

  /** @throws Error if an item was never recorded, which is a bug in the reader. */
  close(getName?: (item: Item) => string): Account {
    const classify = (item: Item): Disposition => {
      const disposition = this.#dispositions.get(item);
      if (disposition !== undefined) return disposition;
      throw new Error(`The reader didn't account for ${this.#unit} ${this.#items.indexOf(item) + 1}.`);
    };
    return accountFor(this.#unit, this.#items, classify, getName);
  }
}

/** Moves items out of an account's first used entry, for filters that run after reading. Counts are keyed by reason. */
export function omitUsed(account: Account, counts: Readonly<Record<string, number>>): Account {
  const added = Object.entries(counts)
    .filter(([, count]) => count !== 0)
    .map(([reason, count]) => ({ ...omitted(reason), count, examples: [] }));
  if (added.length === 0) return account;
  const [first, ...others] = account.entries;
  const left = added.reduce((rest, { count }) => rest - count, first?.count ?? 0);
  if (first?.status !== "used" || left < 0 || added.some(({ count }) => count < 0))
    throw new Error(`The ${account.unit} counts don't add up.`);
  return { ...account, entries: [{ ...first, count: left, examples: [] }, ...others, ...added] };
}

/** Formats an account on one line: "518 rows: 296 deployed, 222 failed." */
export function formatAccount({ unit, total, entries }: Account): string {
  const parts = entries.map(({ status, reason, count, examples }) => {
    const names = `${examples.join(", ")}${count > examples.length ? ", …" : ""}`;
    return `${count.toLocaleString("en-US")} ${reason}${status === "used" || examples.length === 0 ? "" : ` (${names})`}`;
  });
  const heading = pluralize(total, unit, unit.endsWith("s") ? unit : `${unit}s`);
  // Names come from the file, and end up in terminals and YAML comments.
  return toPrintable(`${heading}${total === 0 ? "" : `: ${parts.join(", ")}`}.`);
}
