/** Describes a mutant's deviation by comparing one step with the correct node's. See also `deviationWording`. */
import { copyPlain, hashPlain, inMs } from "@fieldbook/kernel";
import type { Body, ErrorBody, Message } from "../network/message.ts";
import type { Bookkeeping, NodeHost } from "../nodes/node-context.ts";
import type { Context } from "../nodes/node.ts";
import type { Effect } from "../determinism/dry-run.ts";
import { dryRun } from "../determinism/dry-run.ts";

/** A state field derived from the config, with its value in the mutant and in the correct node. */
export interface Setting {
  readonly field: string;
  readonly mutantValue: unknown;
  readonly correctValue: unknown;
}

/** A step of the mutant and the matching step of the correct node. */
interface StepInput {
  readonly handlers: { readonly actual: unknown; readonly expected: unknown };
  readonly state: object;
  /** The handler arguments between the state and the context. */
  readonly event: readonly unknown[];
  readonly settings: readonly Setting[];
}

interface Step {
  readonly state: object;
  readonly effects: readonly Effect[];
}

/** The maximum length of a printed value. */
const maxValueLength = 60;

/** Logs aren't protocol behavior, and random choices show up through their effects. */
const ignoredEffects: ReadonlySet<string> = new Set(["log", "mark", "random"]);

/**
 * Describes in one sentence how the mutant's handling of an event differs from the correct node's. Returns undefined if
 * there's no difference.
 */
export function findDeviation(
  host: NodeHost,
  bookkeeping: Bookkeeping,
  { describe, view }: { describe?(body: never): string; view?(state: never): string },
  { handlers, state, event, settings }: StepInput,
): string | undefined {
  const runStep = (handler: unknown, isCorrect: boolean): Step => {
    const [copy, args] = copyPlain<[Record<string, unknown>, readonly unknown[]]>([{ ...state }, event], host.self);
    const effects: Effect[] = [];
    if (isCorrect)
      for (const { field, mutantValue, correctValue } of settings) swapValue(copy, field, mutantValue, correctValue);
    const run = (draft: object, ctx: Context<Body, Body>): void =>
      (handler as ((...all: readonly unknown[]) => void) | undefined)?.(draft, ...args, ctx);
    dryRun(host, bookkeeping, copy, run, effects);
    if (isCorrect)
      for (const { field, mutantValue, correctValue } of settings) swapValue(copy, field, correctValue, mutantValue);
    return { state: copy, effects: effects.filter(([kind]) => !ignoredEffects.has(kind)) };
  };
  let actual: Step;
  let expected: Step;
  try {
    [actual, expected] = [runStep(handlers.actual, false), runStep(handlers.expected, true)];
  } catch {
    // An exception is reported anyway, so there's nothing to compare.
    return undefined;
  }
  const formatBody = (body: Body): string =>
    body.type === "error" ? (body as ErrorBody).text : (describe?.(body as never) ?? body.type);
  const difference =
    diffMessages(actual, expected, formatBody) ??
    diffViews(view?.(actual.state as never), view?.(expected.state as never)) ??
    diffStates(actual.state, expected.state) ??
    diffEffects(actual, expected);
  return difference === undefined ? undefined : `${describeCause(event[0], formatBody)}${host.self} ${difference}.`;
}

/** Swaps one value for another. A field that has since changed is treated as part of the node's behavior. */
function swapValue(state: Record<string, unknown>, field: string, from: unknown, to: unknown): void {
  if (hashPlain(state[field]) === hashPlain(from)) state[field] = copyPlain(to, field);
}

function describeCause(received: unknown, formatBody: (body: Body) => string): string {
  if (typeof received !== "object" || received === null || !("src" in received)) return "";
  const { src, body } = received as Message;
  return `On “${formatBody(body)}” from ${src}, `;
}

interface Sent {
  readonly body: Body;
  readonly dest: string;
  readonly hash: number;
}

const listSentMessages = ({ effects }: Step): readonly Sent[] =>
  effects
    .filter(([kind]) => kind === "send" || kind === "call")
    .map(([, content]) => {
      const [{ msg_id: _, ...body }, dest] = content as [Body, string];
      return { body, dest, hash: hashPlain([body, dest]) };
    });

/** Returns the first message in `all` that isn't in `others`. */
const findFirstMissing = (others: readonly Sent[], all: readonly Sent[]): Sent | undefined =>
  all.find(({ hash }) => !others.some((other) => other.hash === hash));

function diffMessages(actual: Step, expected: Step, formatBody: (body: Body) => string): string | undefined {
  const sent = listSentMessages(actual);
  const expectedSent = listSentMessages(expected);
  const extra = findFirstMissing(expectedSent, sent);
  const missing = findFirstMissing(sent, expectedSent);
  if (extra !== undefined && extra.dest === missing?.dest) {
    const actualLabel = formatBody(extra.body);
    const expectedLabel = formatBody(missing.body);
    if (actualLabel !== expectedLabel) return `sends ${extra.dest} “${actualLabel}” instead of “${expectedLabel}”`;
    return `sends ${extra.dest} “${actualLabel}” with ${describeDifference(extra.body, missing.body)!}`;
  }
  if (extra !== undefined) return `sends ${extra.dest} “${formatBody(extra.body)}” when it shouldn't`;
  return missing && `fails to send ${missing.dest} “${formatBody(missing.body)}”`;
}

/** Prefers the node's `view` to raw fields, if both states have one. */
const diffViews = (mutantValue = "", correctValue = ""): string | undefined =>
  mutantValue === correctValue || mutantValue === "" || correctValue === ""
    ? undefined
    : `becomes “${mutantValue}” instead of “${correctValue}”`;

function diffStates(actual: object, expected: object): string | undefined {
  const difference = describeDifference(actual, expected);
  return difference && `has ${difference}`;
}

function describeDifference(a: object, b: object): string | undefined {
  const difference = findFirstDifference(a, b, []);
  if (difference === undefined) return undefined;
  const [path, mutantValue, correctValue] = difference;
  return `${path.join(".")} = ${formatValue(mutantValue)} instead of ${formatValue(correctValue)}`;
}

function formatValue(value: unknown): string {
  if (value === undefined) return "missing";
  const text = JSON.stringify(value instanceof Set || value instanceof Map ? [...(value as Iterable<unknown>)] : value);
  return text.length <= maxValueLength ? text : `${text.slice(0, maxValueLength - 1)}…`;
}

type Difference = readonly [path: readonly string[], a: unknown, b: unknown];

/** Returns the deepest differing path, such as "loan.holder" rather than "loan". */
function findFirstDifference(a: unknown, b: unknown, path: readonly string[]): Difference | undefined {
  if (hashPlain(a ?? null) === hashPlain(b ?? null)) return undefined;
  const parts = toEntryMap(a);
  const others = toEntryMap(b);
  if (parts === undefined || others === undefined) return [path, a, b];
  for (const name of new Set([...parts.keys(), ...others.keys()])) {
    const difference = findFirstDifference(parts.get(name), others.get(name), [...path, String(name)]);
    if (difference !== undefined) return difference;
  }
  return [path, a, b];
}

function toEntryMap(value: unknown): ReadonlyMap<unknown, unknown> | undefined {
  if (value instanceof Map) return value;
  if (typeof value !== "object" || value === null || value instanceof Set) return undefined;
  return new Map(Object.entries(value));
}

function diffEffects(actual: Step, expected: Step): string | undefined {
  const index = expected.effects.findIndex(
    (effect, position) => hashPlain(effect) !== hashPlain(actual.effects[position] ?? null),
  );
  const [kind, content] = expected.effects[index] ?? actual.effects[expected.effects.length] ?? [];
  if (kind === undefined || kind === "send" || kind === "call") return undefined;
  if (kind !== "timer") return `doesn't ${kind} as the protocol requires`;
  const [name, delay] = content as [string, number];
  return `doesn't set the “${name}” timer to ${inMs(delay)}`;
}
