import { fitParameters, ParameterError } from "@fieldbook/lab";
import type { AnyValues, ParameterSpecs, ParameterValue } from "@fieldbook/lab";
import { suggestNames } from "@fieldbook/input";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { typeset } from "./typography.ts";

/** A slider, a switch, or a row of choices on a figure. */
export interface FigureControl {
  /** The parameter that it sets. */
  readonly name: string;
  readonly label: string;
  /** Every value that the reader can choose, so there's nothing to type. */
  readonly stops: readonly ParameterValue[];
  /** The chapter's words for a choice, by its value. */
  readonly words?: Readonly<Record<string, string>>;
  /** Set if the page didn't ask for it, so the title may not hold for its other values. */
  readonly isImplicit?: true;
}

const maxControls = 3;
const maxStops = 101;
const syntax =
  'Write PARAMETER:LABEL:VALUES, with semicolons between controls: controls="lag:Replica lag:1 2 5; load:Load:10..90/5".';

/** Expands "10..30/10" to 10, 20, and 30. Anything else is a single value. */
function expandRange(text: string, location: SourceLocation): readonly string[] {
  const match = /^(-?\d+(?:\.\d+)?)\.\.(-?\d+(?:\.\d+)?)(?:\/(\d+(?:\.\d+)?))?$/.exec(text);
  if (match === null) return [text];
  const [from, to, step] = [Number(match[1]), Number(match[2]), Number(match[3] ?? 1)];
  const length = Math.floor((to - from) / step + 1e-9) + 1;
  if (!(length >= 2 && length <= maxStops))
    throw new ContentError(location, `The range "${text}" must have 2 to ${maxStops} values.`, "Write FROM..TO/STEP.");
  return Array.from({ length }, (_, index) => String(Number((from + index * step).toPrecision(10))));
}

function readControl(text: string, parameters: ParameterSpecs, location: SourceLocation): FigureControl {
  const [name = "", label = "", list = "", ...extra] = text.split(":").map((piece) => piece.trim());
  if (label === "" || extra.length > 0) throw new ContentError(location, `Can't read "${text}" in "controls".`, syntax);
  if (!Object.hasOwn(parameters, name))
    throw new ContentError(
      location,
      `The claim has no parameter "${name}".`,
      suggestNames(name, Object.keys(parameters)),
    );
  const spec = parameters[name]!;
  const control = { name, label: typeset(label) };
  if (spec.kind === "flag" && list === "") return { ...control, stops: [false, true] };
  const items =
    "min" in spec ? list.split(/\s+/).flatMap((item) => expandRange(item, location)) : list.split(/\s*,\s*/);
  if (new Set(items).size < 2)
    throw new ContentError(location, `The control "${name}" needs at least two values.`, syntax);
  const words: Record<string, string> = {};
  const stops = items.map((item) => {
    const [value = "", word] = item.split("=");
    try {
      const values: AnyValues = fitParameters(parameters, { [name]: value });
      if (word !== undefined) words[String(values[name])] = typeset(word);
      return values[name]!;
    } catch (error) {
      if (error instanceof ParameterError) throw new ContentError(location, error.message, 'Change it in "controls".');
      throw error;
    }
  });
  return { ...control, stops, ...(Object.keys(words).length > 0 && { words }) };
}

/**
 * Reads a claim directive's `controls` attribute.
 *
 * @throws ContentError
 */
export function readControls(
  text: string,
  parameters: ParameterSpecs,
  location: SourceLocation,
): readonly FigureControl[] {
  const controls = text.split(";").map((item) => readControl(item.trim(), parameters, location));
  if (controls.length <= maxControls && new Set(controls.map(({ name }) => name)).size === controls.length)
    return controls;
  const problem = `A figure has at most ${maxControls} controls, each for a different parameter.`;
  throw new ContentError(location, problem, "Remove one. The evidence page offers every parameter.");
}
