import { suggestNames, textSchema } from "@fieldbook/input";
import type { Code } from "mdast";
import * as v from "valibot";
import { collectNames } from "../calculators/formula.ts";
import type { Formula } from "../calculators/formula.ts";
import { nameSchema } from "../calculators/read-calculator.ts";
import { formulaSchema, readFormula } from "../calculators/read-formula.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { isLinted } from "../parse/book-lint.ts";
import { lookUp, resolveClaimId } from "../parse/inline.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { keySchema } from "../yaml-data.ts";
import { numberFormats, placeholderPattern, sharedInputs } from "./model.ts";
import type { Agreement, Answer, Decision, DecisionInput, DecisionOption } from "./model.ts";
import { digitsSchema, omitsSchema, readYamlBlock, runEntries } from "./yaml-block.ts";
import type { Locate } from "./yaml-block.ts";

const answerSchema = v.strictObject({
  if: v.optional(formulaSchema),
  say: textSchema,
  note: v.optional(textSchema),
  bar: v.optional(formulaSchema),
});

const answersSchema = v.pipe(
  v.unknown(),
  v.transform((answers) => [answers].flat()),
  v.array(answerSchema),
  v.nonEmpty("expected at least one answer"),
);

const inputSchema = v.strictObject({
  ask: textSchema,
  unit: v.optional(textSchema),
  value: v.optional(v.number()),
  min: v.number(),
  max: v.number(),
});

const optionSchema = v.strictObject({
  id: keySchema,
  name: textSchema,
  advised: v.optional(v.boolean(), false),
  accepts: textSchema,
  costs: v.optional(v.record(textSchema, formulaSchema), {}),
  total: v.optional(formulaSchema),
  cells: v.record(nameSchema, answersSchema),
});

const agreementSchema = v.strictObject({
  formula: nameSchema,
  with: nameSchema,
  input: nameSchema,
  at: v.array(v.number()),
  within: v.number(),
});

const bodySchema = v.strictObject({
  uses: v.optional(v.array(nameSchema), []),
  numbers: v.optional(v.record(nameSchema, inputSchema), {}),
  simulated: v.optional(
    v.record(nameSchema, v.strictObject({ claim: textSchema, ...runEntries, of: formulaSchema, digits: digitsSchema })),
    {},
  ),
  omits: omitsSchema,
  let: v.optional(v.record(nameSchema, formulaSchema), {}),
  agrees: v.optional(v.array(agreementSchema), []),
  dependsOn: v.optional(
    v.record(nameSchema, v.pipe(textSchema, v.includes("{}", "expected {} where the threshold goes"))),
    {},
  ),
  answers: answersSchema,
  rows: v.pipe(
    v.record(nameSchema, textSchema),
    v.check((rows) => Object.hasOwn(rows, "price"), 'expected a row named "price"'),
  ),
  options: v.pipe(
    v.array(optionSchema),
    v.minLength(2, "expected at least two options"),
    v.maxLength(4, "expected at most four options"),
    v.checkItems(({ id }, index, all) => all.findIndex((other) => other.id === id) === index, "this ID is used twice"),
    v.checkItems(
      ({ total }, _, all) => total !== undefined || all.every((other) => other.total === undefined),
      "expected a total, because another option has one",
    ),
  ),
});

const followUpSchema = v.strictObject({
  id: keySchema,
  question: textSchema,
  intro: textSchema,
  leavesOut: textSchema,
  ...v.omit(bodySchema, ["simulated", "omits", "agrees"]).entries,
});

const schema = v.strictObject({
  applies: v.optional(
    v.strictObject({
      ask: textSchema,
      otherwise: textSchema,
      instead: v.optional(v.lazy((input) => (typeof input === "string" ? keySchema : followUpSchema))),
    }),
  ),
  ...bodySchema.entries,
});

type Data = v.InferOutput<typeof bodySchema>;

/** The names defined so far. Formulas and text can only use these. */
class Scope {
  readonly #names = new Set<string>();
  /** Whether the book's editorial rules apply. */
  readonly isLinted: boolean;

  constructor(code: Code) {
    this.isLinted = isLinted(code);
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  define(name: string, location: SourceLocation): void {
    if (this.#names.has(name)) throw new ContentError(location, `The name "${name}" is taken.`, "Choose another.");
    this.#names.add(name);
  }

  #assertKnown(name: string, location: SourceLocation): void {
    if (this.#names.has(name)) return;
    throw new ContentError(location, `The decision doesn't define "${name}".`, suggestNames(name, this.#names));
  }

  readFormula(source: string | number, location: SourceLocation): Formula {
    const formula = readFormula(source, location, "12 * servers * serverCost");
    for (const name of collectNames(formula)) this.#assertKnown(name, location);
    return formula;
  }

  /** Validates text, and returns the names in its placeholders. */
  readText(text: string, location: SourceLocation): readonly string[] {
    const digits = /\d+/.exec(text.replaceAll(placeholderPattern, ""))?.[0];
    if (digits !== undefined && this.isLinted) {
      const hint = "Use a placeholder such as {servers}, so that readers can see where it comes from.";
      throw new ContentError(location, `"${text}" contains the literal number ${digits}.`, hint);
    }
    return [...text.matchAll(placeholderPattern)].map(([, name = "", format]) => {
      this.#assertKnown(name, location);
      if (format === undefined || numberFormats.some((known) => known === format)) return name;
      throw new ContentError(location, `Unknown format "${format}".`, `Use one of: ${numberFormats.join(", ")}.`);
    });
  }

  readAnswers(answers: Data["answers"], locate: Locate): readonly Answer[] {
    return answers.map(({ say, note, ...sources }, index) => {
      const location = locate(index);
      const [condition, bar] = [sources.if, sources.bar].map((source) =>
        source === undefined ? undefined : this.readFormula(source, location),
      );
      const needs = [
        ...[say, note ?? ""].flatMap((text) => this.readText(text, location)),
        ...[condition ?? 0, bar ?? 0].flatMap((formula) => collectNames(formula)),
      ];
      return { if: condition, say, note, bar, needs: [...new Set(needs)] };
    });
  }
}

function readInputs({ uses, numbers }: Data, scope: Scope, locate: Locate): readonly DecisionInput[] {
  const shared = new Map(sharedInputs.map((input) => [input.name, input]));
  for (const name of uses) scope.define(name, locate("uses"));
  const own = Object.entries(numbers).map(([name, input]) => {
    const location = locate("numbers", name);
    const { unit = "", min, max, value } = input;
    scope.define(name, location);
    if (/\p{Sc}/u.test(unit) && value !== undefined && scope.isLinted) {
      const hint = "Remove the value. One company's costs say nothing about another's.";
      throw new ContentError(location, `"${name}" is money, so it can't have an example value.`, hint);
    }
    if (min < max && min <= (value ?? min) && (value ?? min) <= max) return { name, ...input };
    throw new ContentError(location, `The range of "${name}" is invalid.`, "Fix the value, min, or max.");
  });
  return [...uses.map((name) => lookUp(shared, "shared number", name, locate("uses"))), ...own];
}

/** Asks for the high cost of an hour down beside the low one, so that a recommendation can cover the range. */
function completeRange(inputs: readonly DecisionInput[], { options }: Data, scope: Scope): readonly DecisionInput[] {
  if (options.some(({ total }) => total === undefined)) return inputs;
  return inputs.flatMap((input) => {
    const high = sharedInputs.find(({ name, atLeast }) => atLeast === input.name && !scope.has(name));
    return input.isShared && high !== undefined ? [input, { ...high, isImplied: true }] : input;
  });
}

function readOptions({ options, rows }: Data, scope: Scope, locate: Locate): readonly DecisionOption[] {
  return options.map((option, index) => {
    const location = locate("options", index);
    for (const row of Object.keys(option.cells)) lookUp(new Map(Object.entries(rows)), "row", row, location);
    const cells = Object.keys(rows).map((row) => {
      const answers = option.cells[row];
      if (answers === undefined) {
        const hint = "Add it under cells. Every option has to face the same bad days.";
        throw new ContentError(location, `The option "${option.id}" has nothing for "${row}".`, hint);
      }
      return [row, scope.readAnswers(answers, () => locate("options", index, "cells", row))] as const;
    });
    const costs = Object.entries(option.costs).map(
      ([item, source]) => [item, scope.readFormula(source, locate("options", index, "costs", item))] as const,
    );
    const total =
      option.total === undefined ? undefined : scope.readFormula(option.total, locate("options", index, "total"));
    return { ...option, total, costs: Object.fromEntries(costs), cells: Object.fromEntries(cells) };
  });
}

const readAgreements = (data: Data, locate: Locate): readonly Agreement[] =>
  data.agrees.map((agreement, index) => {
    const location = locate("agrees", index);
    lookUp(new Map(Object.entries(data.let)), "formula", agreement.formula, location);
    lookUp(new Map(Object.entries(data.simulated)), "simulated number", agreement.with, location);
    return { ...agreement, location };
  });

/**
 * Parses a decision's options and arithmetic.
 *
 * @throws ContentError at the invalid line
 */
export function readDecision(
  code: Code,
  { id, by }: Pick<Decision, "id" | "by">,
  location: SourceLocation,
  claims: Vocabulary["claims"],
): Decision {
  const { data, locate } = readYamlBlock(code, schema, location);
  const applies = data.applies && { ask: data.applies.ask, otherwise: data.applies.otherwise };
  const decision = { id, by, applies, ...readBody(data, new Scope(code), locate, claims), location };
  const instead = data.applies?.instead;
  if (instead === undefined) return decision;
  if (typeof instead === "string") return { ...decision, followUpId: instead };
  const locateFollowUp: Locate = (...keys) => locate("applies", "instead", ...keys);
  const body = readBody({ ...instead, simulated: {}, omits: {}, agrees: [] }, new Scope(code), locateFollowUp, claims);
  const { question, intro, leavesOut } = instead;
  return {
    ...decision,
    followUp: { id: instead.id, by, question, intro, leavesOut, ...body, location: locateFollowUp() },
  };
}

function readBody(
  data: Data,
  scope: Scope,
  locate: Locate,
  claims: Vocabulary["claims"],
): Omit<Decision, "id" | "by" | "location"> {
  const inputs = readInputs(data, scope, locate);
  const simulated = Object.entries(data.simulated).map(([name, spec]) => {
    const at = locate("simulated", name);
    scope.define(name, at);
    const of = readFormula(spec.of, at, "100 - answered");
    return { ...spec, name, claim: resolveClaimId(claims, spec.claim, at), of, location: at };
  });
  const derived = Object.entries(data.let).map(([name, source]) => {
    const formula = scope.readFormula(source, locate("let", name));
    scope.define(name, locate("let", name));
    return { name, is: formula, text: String(source) };
  });
  for (const [row, label] of Object.entries(data.rows)) scope.readText(label, locate("rows", row));
  const inputsByName = new Map(inputs.map((input) => [input.name, input]));
  for (const name of Object.keys(data.dependsOn)) lookUp(inputsByName, "input", name, locate("dependsOn", name));
  return {
    inputs: completeRange(inputs, data, scope),
    dependsOn: data.dependsOn,
    simulated,
    omits: data.omits,
    let: derived,
    agrees: readAgreements(data, locate),
    answers: scope.readAnswers(data.answers, (...keys) => locate("answers", ...keys)),
    rows: Object.entries(data.rows).map(([row, label]) => ({ id: row, label })),
    options: readOptions(data, scope, locate),
  };
}
