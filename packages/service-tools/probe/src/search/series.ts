// Makes series of different requests. A uniqueness rule rejects an exact copy long before a limit does.
import { listPageReferences, listReferences, replaceReferences } from "../requests/references.ts";
import { listValues, replaceValues } from "../requests/values.ts";
import type { RequestValue } from "../requests/values.ts";
import type { Step } from "../types.ts";

export interface Series {
  /** The lowest limit that only this series can reach. A single changed copy covers most limits of one. */
  readonly minLimit: number;
  /** Returns the nth request, after the earlier ones that it needs its own copies of, such as a sign-up. */
  create(nth: number): readonly Step[];
}

const maxValues = 4;
/** Keeps new accounts clear of the file's own, such as user2 and user3. */
const accountOffset = 100;

/** Returns a value in the same format that's different for each `nth`. */
export function varyValue(text: string, nth: number): string {
  if (nth === 0) return text;
  if (/^[\da-f-]{16,}$/i.test(text))
    return text.slice(0, -2) + ((Number.parseInt(text.slice(-2), 16) + nth) % 256).toString(16).padStart(2, "0");
  // A time moves by days, so that two bookings don't collide.
  const digits = /(?<=^\d{4}-\d\d-)\d\d|(?<![%\d])\d{1,15}(?=\D*$)/;
  if (digits.test(text)) return text.replace(digits, (old) => String(Number(old) + nth).padStart(old.length, "0"));
  return text.replace(/[a-z]+(?![a-z]*:\/)|$/i, (word) => word + String.fromCodePoint(97 + (nth % 26)));
}

const vary = (step: Step, values: readonly RequestValue[], nth: number): Step =>
  replaceValues(
    step,
    values.map((value) => [value, varyValue(value.text, nth)]),
  );

const listStrings = (step: Step): RequestValue[] =>
  listValues(step).filter(({ part, text }) => part === "body" && !/^([\d.]+|true|false)$/.test(text));

function listValueSeries(step: Step): Series[] {
  const values = listValues(step).filter(({ part, text, start }) => {
    // Wrong credentials could lock the account.
    if (typeof part === "number") return !["authorization", "cookie"].includes(step.headers[part]![0]);
    return part === "body" ? !/^(true|false)$/.test(text) : /\d/.test(text) || !step.path.includes("/", start);
  });
  const headers = values.filter(({ part }) => typeof part === "number");
  const singles = [
    ...headers,
    ...values.filter(({ part }) => part === "body").slice(0, maxValues),
    ...values.filter(({ part }) => part === "path").slice(-2),
  ];
  // Several values may have to be new at once, such as a name and an idempotency key.
  const together = [...headers, ...listStrings(step)];
  return [...singles.map((value) => [value]), ...(together.length > 1 ? [together] : [])].map((changed) => ({
    minLimit: 2,
    create: (nth) => [vary(step, changed, nth)],
  }));
}

/** Adds the requests that build on these, such as one that fills a new user's cart. */
function addDependents(roots: readonly Step[], earlier: readonly Step[]): Step[] {
  const found: Step[] = [];
  for (const step of earlier) {
    const isDependent = found.some(({ name = "" }) => listReferences(step).includes(name));
    if (roots.includes(step) || (isDependent && step.role !== "read")) found.push(step);
  }
  return found;
}

/** Copies a request and its setup under new names, with other values in place of `texts`. */
function derive(step: Step, setup: readonly Step[], texts: readonly string[], nth: number): Step[] {
  const rename = (name: string): string => (setup.some((other) => other.name === name) ? `${name}--${nth}` : name);
  const copy = (given: Step): Step => {
    const values = listStrings(given).filter(({ text }) => texts.includes(text));
    return replaceReferences(vary(given, values, accountOffset + nth), (whole, name) =>
      whole.replace(name, rename(name)),
    );
  };
  return [
    ...setup.map((other) => ({ ...copy(other), name: other.name && rename(other.name), isDerived: true })),
    copy(step),
  ];
}

/** Repeats an earlier request that this one refers to, to get another user or record each time. */
function listSourceSeries(step: Step, source: Step, earlier: readonly Step[]): Series[] {
  const own = listStrings(source).map(({ text }) => text);
  const identity = own.find((text) => /@|%40/.test(text)) ?? own[0];
  // A sign-in needs the sign-up that has the same address.
  const roots = earlier.filter((other) => other === source || listStrings(other).some(({ text }) => text === identity));
  const all = roots.flatMap(listStrings).map(({ text }) => text);
  const extended = addDependents(roots, earlier);
  const setups = extended.length > roots.length ? [roots, extended] : [roots];
  const changes = [[], ...(identity === undefined ? [] : [[identity]]), ...(new Set(all).size > 1 ? [all] : [])];
  return setups.flatMap((setup) =>
    changes.map((texts): Series => ({
      minLimit: 1,
      create: (nth) => (nth === 0 ? [step] : derive(step, setup, texts, nth)),
    })),
  );
}

export function listSeries(step: Step, earlier: readonly Step[]): Series[] {
  // A form's token belongs to the cookies, which every copy shares.
  const names = listReferences(step).filter((name) => !listPageReferences(step).includes(name));
  const sources = earlier.filter(({ name = "" }) => names.includes(name));
  return [...listValueSeries(step), ...sources.flatMap((source) => listSourceSeries(step, source, earlier))];
}
