import { fillText } from "@fieldbook/lab";
import type { TextPiece } from "@fieldbook/lab";
import { isTimeUnit, spellExactDuration, spellRoundedDuration } from "./spell-duration.ts";

type Context = Parameters<typeof fillText>[1];

/** A placeholder and any percent sign after it, in one group for `split`. */
const anyPlaceholder = /(\{[^{}]+\}%?)/;
const durationPlaceholder = /^\{(\w+):duration\}$/;
const zeroPlaceholder = /^\{(\w+)(:\w+)? or ([^{}|]+)\}(%?)$/;

/** Returns a placeholder's unrounded value, with the same precedence as `fillText`. */
function readValue(name: string, { values, metrics, measured, counts }: Context): unknown {
  if ((name === "violations" || name === "runs") && counts !== undefined) return counts[name];
  return metrics?.[name] === undefined ? values[name] : measured?.[name];
}

function fillDuration(name: string, context: Context): readonly TextPiece[] {
  const metric = context.metrics?.[name];
  const spec = metric ?? context.parameters[name];
  const value = readValue(name, context);
  const unit = spec !== undefined && "unit" in spec ? spec.unit : "";
  // A parameter can give zero its own meaning, such as "forever."
  const isNamedZero = value === 0 && spec !== undefined && "zero" in spec && spec.zero !== undefined;
  if (typeof value !== "number" || !isTimeUnit(unit) || isNamedZero) return fillText(`{${name}:unit}`, context);
  const spell = metric === undefined ? spellExactDuration : spellRoundedDuration;
  return [{ text: spell(value, unit), isFigure: true }];
}

function fillPart(part: string, context: Context): readonly TextPiece[] {
  const [, name, format = "", zeroText = "", percent = ""] = zeroPlaceholder.exec(part) ?? [];
  if (name !== undefined) {
    return readValue(name, context) === 0
      ? [{ text: zeroText, isFigure: true }]
      : fillPart(`{${name}${format}}${percent}`, context);
  }
  const duration = durationPlaceholder.exec(part)?.[1];
  return duration === undefined ? fillText(part, context) : fillDuration(duration, context);
}

/**
 * Fills in a chapter's template, which can use two placeholders besides those of `fillText`. `{kept:duration}` spells
 * out a time, such as "a day." `{lost:0 or none}%` prints "none" if the value is exactly zero.
 *
 * The author has to ask for them, since changing a unit would make "60 hours instead of 12" wrong.
 */
export const fillProse = (template: string, context: Context): readonly TextPiece[] =>
  template.split(anyPlaceholder).flatMap((part) => fillPart(part, context));
