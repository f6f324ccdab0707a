import type { Claim } from "@fieldbook/lab";
import { suggestNames } from "@fieldbook/input";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { readControls } from "./figure-controls.ts";
import type { FigureControl } from "./figure-controls.ts";
import { typeset } from "./typography.ts";

const forms = ["bars", "columns", "chart", "runs", "sentence", "scene"] as const;
export type ClaimForm = (typeof forms)[number];

const timeUnits = ["ms", "s", "min", "h", "days", "weeks"] as const;
/** A unit that `{name:duration}` can convert. */
export type TimeUnit = (typeof timeUnits)[number];

/** What a color means: served, retried or waiting, lost, abandoned, or nothing in particular. */
const tones = ["ok", "retry", "bad", "gone", "plain"] as const;
export type Tone = (typeof tones)[number];

/** One number that a claim shows for each side. */
export interface ClaimPart {
  /** A metric, a constant, or `violations` for the runs that violate the claim's property. */
  readonly of: string;
  /** A metric to subtract. */
  readonly minus?: string;
  /** The whole that this is a share of, and the length of a full bar: a constant, a parameter, or a metric. */
  readonly total?: string;
  readonly tone: Tone;
  /** The words after the number, or around it if they contain `{}`. */
  readonly words: string;
}

/** How a chapter presents a claim. The site chooses a default for whatever is absent. */
export interface ClaimView {
  readonly form?: ClaimForm;
  /** The figure's title, or the whole sentence. It can have placeholders. */
  readonly title?: string;
  /** The title of a time chart's vertical axis, with its unit. */
  readonly axis?: string;
  /** The longest bar that passes, in the bar's unit. It's drawn as a line. */
  readonly pass?: number;
  readonly parts?: readonly ClaimPart[];
  /** For the claim and its control, in that order. */
  readonly labels?: readonly [string, string];
  readonly tones?: readonly [Tone, Tone];
  /** The title and labels have to hold for all of their values. */
  readonly controls?: readonly FigureControl[];
}

export const viewAttributes = ["as", "show", "labels", "tones", "axis", "pass", "controls"] as const;

type Attributes = Partial<Record<(typeof viewAttributes)[number], string>>;

/** The parts of a claim that a view is checked against. */
export type ViewedClaim = Partial<Pick<Claim, "experiment" | "expect" | "figure" | "scene">>;

interface LabelNode {
  readonly type: string;
  readonly name?: string;
  readonly value?: string;
  readonly children?: readonly LabelNode[];
}

/** Restores a label's text. Markdown reads the ":unit" in "{lost:unit}" as a directive. */
export const flattenLabel = (nodes: readonly LabelNode[]): string =>
  nodes
    .map(
      ({ type, name = "", value = "", children = [] }) =>
        (type === "textDirective" ? `:${name}` : value) + flattenLabel(children),
    )
    .join("");

function readChoice<Choice extends string>(
  text: string,
  choices: readonly Choice[],
  kind: string,
  location: SourceLocation,
): Choice {
  const choice = choices.find((candidate) => candidate === text);
  if (choice !== undefined) return choice;
  throw new ContentError(location, `Unknown ${kind} "${text}".`, `Use one of: ${choices.join(", ")}.`);
}

/** @throws ContentError */
export const readTone = (text: string, location: SourceLocation): Tone => readChoice(text, tones, "tone", location);

function readPart(text: string, location: SourceLocation): ClaimPart {
  const { of, minus, total, tone, words } =
    /^(?<of>\w+)(?:-(?<minus>\w+))?(?:\/(?<total>\w+))?:(?<tone>\w+):(?<words>.+)$/.exec(text)?.groups ?? {};
  if (of === undefined || tone === undefined || words === undefined) {
    const hint = 'Write METRIC:TONE:WORDS, with semicolons between parts: show="lost:bad:lost; kept:ok:safe".';
    throw new ContentError(location, `Can't read "${text}" in "show".`, hint);
  }
  return {
    of,
    ...(minus !== undefined && { minus }),
    ...(total !== undefined && { total }),
    tone: readTone(tone, location),
    words: typeset(words),
  };
}

function readPair(items: readonly string[], name: string, example: string, location: SourceLocation): [string, string] {
  const [first = "", second = ""] = items.map((item) => item.trim());
  if (items.length === 2 && first !== "" && second !== "") return [first, second];
  const hint = `Give one for the claim and one for its control: ${name}="${example}".`;
  throw new ContentError(location, `"${name}" needs two values.`, hint);
}

/**
 * Reads a claim directive's label and presentation attributes.
 *
 * @throws ContentError
 */
export function readClaimView(
  title: string,
  { as, show, labels, tones: sideTones, axis, pass, controls }: Attributes,
  claim: ViewedClaim,
  location: SourceLocation,
): ClaimView {
  const names = labels && readPair(labels.split(";"), "labels", "No budget; A 10% budget", location);
  const colors = sideTones && readPair(sideTones.trim().split(/\s+/), "tones", "bad ok", location);
  const view: ClaimView = {
    ...(title !== "" && { title: typeset(title) }),
    ...(as !== undefined && { form: readChoice(as, forms, "form", location) }),
    ...(axis !== undefined && { axis: typeset(axis) }),
    ...(pass !== undefined && { pass: Number(pass) }),
    ...(show !== undefined && { parts: show.split(";").map((part) => readPart(part.trim(), location)) }),
    ...(Array.isArray(names) && { labels: [typeset(names[0]), typeset(names[1])] }),
    ...(Array.isArray(colors) && { tones: [readTone(colors[0], location), readTone(colors[1], location)] }),
    ...(controls !== undefined &&
      claim.experiment && { controls: readControls(controls, claim.experiment.parameters, location) }),
  };
  const problem = findProblem(view, claim);
  if (problem !== undefined) throw new ContentError(location, ...problem);
  return view;
}

type Problem = readonly [problem: string, hint: string];

function findProblem(view: ClaimView, claim: ViewedClaim): Problem | undefined {
  if (view.form === "sentence" && view.title === undefined)
    return [
      "The claim has no sentence.",
      'Write ::claim[It loses {lost}, against {control.lost}.]{id="…" as=sentence}.',
    ];
  const { experiment, expect } = claim;
  if (experiment === undefined || expect === undefined) return undefined;
  const results = [...Object.keys(experiment.metrics), ...("property" in expect ? ["violations"] : [])];
  const unknownResult = (view.parts ?? [])
    .flatMap(({ of, minus }) => (minus === undefined ? [of] : /^\d+$/.test(of) ? [minus] : [of, minus]))
    .find((name) => !results.includes(name));
  if (unknownResult !== undefined)
    return [`The claim has no result "${unknownResult}".`, suggestNames(unknownResult, results)];
  const known = [...results, "runs", ...Object.keys(experiment.parameters)];
  const texts = [view.title ?? "", ...(view.labels ?? []), ...(view.parts ?? []).map(({ words }) => words)];
  const unknownName = [...texts.join(" ").matchAll(/\{(?:control\.)?(\w+)/g)]
    .map(([, name]) => name!)
    .find((name) => !known.includes(name));
  if (unknownName !== undefined)
    return [`The claim has no result or parameter "${unknownName}".`, suggestNames(unknownName, known)];
  return (
    findDurationProblem(texts.join(" "), experiment) ??
    findScaleProblem(view, experiment, claim.figure) ??
    findPassProblem(view, expect) ??
    findFormProblem(view, claim)
  );
}

function findDurationProblem(text: string, { metrics, parameters }: Claim["experiment"]): Problem | undefined {
  for (const [, name = ""] of text.matchAll(/\{(?:control\.)?(\w+):duration\b/g)) {
    const spec = metrics[name] ?? parameters[name];
    if (spec !== undefined && "unit" in spec && timeUnits.some((unit) => unit === spec.unit)) continue;
    return [`"${name}" isn't a duration.`, `Remove ":duration", which needs a unit of ${timeUnits.join(", ")}.`];
  }
  return undefined;
}

function findPassProblem({ pass, form }: ClaimView, expect: Claim["expect"]): Problem | undefined {
  if (pass === undefined) return undefined;
  if (!Number.isFinite(pass) || pass <= 0) return ['"pass" must be a positive number.', "Leave out the unit: pass=2."];
  if (form === "bars" && "property" in expect) return undefined;
  return ["A pass line needs as=bars and a claim about a property.", 'Change the form, or remove "pass".'];
}

function findScaleProblem(
  { parts = [], axis }: ClaimView,
  { metrics, parameters }: Claim["experiment"],
  figure: Claim["figure"],
): Problem | undefined {
  if (axis !== undefined && figure?.kind !== "time") return ['Only a time chart can have an "axis".', "Remove it."];
  const numbers = [...Object.keys(metrics), ...Object.keys(parameters).filter((name) => "min" in parameters[name]!)];
  for (const { of, total } of parts) {
    if (total === undefined) continue;
    if (of === "violations") return ["Violations are always a share of the runs.", `Remove "/${total}".`];
    if (!/^[1-9]\d*$/.test(total) && !numbers.includes(total))
      return [
        `The total "${total}" isn't a positive integer, a metric, or a numeric parameter.`,
        suggestNames(total, numbers),
      ];
  }
  return undefined;
}

function findFormProblem({ form, title, controls, parts = [] }: ClaimView, claim: ViewedClaim): Problem | undefined {
  const { experiment, expect, figure, scene } = claim;
  if (form === "scene" && scene === undefined) return ["The claim has no scene.", "Choose another form."];
  const isScene = form === "scene" || (form === undefined && scene !== undefined);
  if (controls !== undefined && (isScene || form === "sentence"))
    return ['A sentence or a scene can\'t have "controls".', "Use as=bars, as=columns, as=chart, or as=runs."];
  if (controls !== undefined && title === undefined)
    return [
      "A figure with controls needs a title.",
      "Write one that holds for all of their values: ::claim[Writes lost]{…}.",
    ];
  if (form === "runs" && expect !== undefined && !("property" in expect))
    return ["Only a claim about a property can be shown as runs.", "Use as=bars or as=columns."];
  if (form === "chart" && !["sweep", "time", "operations"].includes(figure?.kind ?? ""))
    return ["The claim has no chart.", 'Give it a "sweep", "time", or "operations" figure, or choose another form.'];
  const units = new Set(parts.map(({ of, minus = of }) => experiment?.metrics[minus]?.unit));
  if (form === "bars" && units.size > 1)
    return ["The parts of a bar have different units.", "Use as=columns, which gives each its own scale."];
  return undefined;
}
