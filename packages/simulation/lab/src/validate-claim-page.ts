import type { ClaimFigure, ClaimSlider } from "./claim-page.ts";
import type { AnyExperiment } from "./experiment.ts";
import { findPlaceholders } from "./fill-text.ts";
import { fitParameters, ParameterError } from "./parameters.ts";

interface ClaimSideText {
  readonly label?: string;
  readonly expect: { readonly kind: string };
}

/** The parts of a claim that appear on the page. */
export interface ClaimPageContent extends ClaimSideText {
  readonly experiment: AnyExperiment;
  readonly control: ClaimSideText;
  readonly figure?: ClaimFigure;
  readonly slider?: ClaimSlider;
}

/** A label has to fit a button, or the end of a line in a chart. */
const maxLabelLength = 32;

/** Validates a claim's text, figure, and slider. Returns an error message, or undefined. */
export function validateClaimPage(claim: ClaimPageContent): string | undefined {
  const { experiment, slider, figure } = claim;
  return validateSlider(experiment, slider) ?? (figure === undefined ? undefined : validateFigure(claim, figure));
}

function validateSlider({ parameters }: AnyExperiment, slider: ClaimSlider | undefined): string | undefined {
  if (slider === undefined) return undefined;
  const spec = Object.hasOwn(parameters, slider.parameter) ? parameters[slider.parameter] : undefined;
  if (spec === undefined || !("min" in spec))
    return `the slider needs a numeric parameter; "${slider.parameter}" isn't numeric.`;
  const { from = spec.min, to = spec.max, step = spec.step ?? 1 } = slider;
  if (spec.min <= from && from < to && to <= spec.max && step > 0) return undefined;
  return `the slider runs from ${from} to ${to} in steps of ${step}; "${slider.parameter}" takes ${spec.min} to ${spec.max}.`;
}

/** A claim with its own figure must label both sides. */
function validateFigure(claim: ClaimPageContent, figure: ClaimFigure): string | undefined {
  const { control, label } = claim;
  if (label === undefined) return "a claim with a `figure` also needs `label`.";
  if (control.label === undefined) return "a claim with a `figure` also needs `control.label`.";
  if (label === control.label) return "both sides of the toggle have the same label.";
  const isProperty = claim.expect.kind === "holds" || claim.expect.kind === "violated";
  return validateLabels(claim) ?? validateFigureData(claim, figure, isProperty);
}

function validateLabels({ label, control, experiment, figure }: ClaimPageContent): string | undefined {
  const parameterNames = Object.keys(experiment.parameters);
  const allNames = [...parameterNames, ...Object.keys(experiment.metrics)];
  type Label = readonly [name: string, text: string | undefined, placeholders: readonly string[]];
  const labels: readonly Label[] = [
    ["label", label, parameterNames],
    ["control.label", control.label, parameterNames],
    ...(figure?.kind === "time"
      ? [figure.run, figure.reference, figure.span].map((text): Label => ["figure", text, allNames])
      : []),
  ];
  for (const [name, text = "", placeholders] of labels) {
    if (text.length > maxLabelLength) {
      return `\`${name}\` can have at most ${maxLabelLength} characters, but has ${text.length}: "${text}"`;
    }
    const { names, stray } = findPlaceholders(text);
    if (stray) return `\`${name}\` has a stray brace: "${text}"`;
    const unknown = names.find((candidate) => !placeholders.includes(candidate));
    if (unknown !== undefined) return `\`${name}\` can't use {${unknown}}; available: ${placeholders.join(", ")}.`;
  }
  return undefined;
}

function validateFigureData(
  { experiment }: ClaimPageContent,
  figure: ClaimFigure,
  isProperty: boolean,
): string | undefined {
  if ((figure.kind === "runs" || figure.kind === "operations") && !isProperty) {
    return `a "${figure.kind}" figure shows a property, but this claim is about a metric.`;
  }
  if (figure.kind === "sweep") {
    const { parameter, values } = figure;
    if (!Object.hasOwn(experiment.parameters, parameter)) return `can't sweep the unknown parameter "${parameter}".`;
    if (values.length < 2) return "a sweep needs at least two values.";
    try {
      for (const value of values) fitParameters(experiment.parameters, { [parameter]: value });
    } catch (error) {
      if (!(error instanceof ParameterError)) throw error;
      return error.message;
    }
  }
  const metrics = "metrics" in figure ? figure.metrics : undefined;
  const unknown = metrics?.find((name) => !Object.hasOwn(experiment.metrics, name));
  if (unknown !== undefined) return `experiment "${experiment.id}" has no metric "${unknown}".`;
  if (metrics?.length === 0) return "the figure needs a metric.";
  const runs = "runs" in figure ? figure.runs : 1;
  if (runs !== undefined && !(Number.isInteger(runs) && runs >= 1 && runs <= 200)) {
    return `a figure needs 1 to 200 runs; got ${runs}.`;
  }
  return undefined;
}
