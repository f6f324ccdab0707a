import type { Element } from "hast";
import { getBaseQuotes, isOutdated } from "../editions/override.ts";
import type { Override } from "../editions/override.ts";
import { element, text } from "./elements.ts";

/** Describes an override in one sentence for readers. */
export function describeOverride({ edition, action, target, state, keepsOriginal }: Override): string {
  if (target === "claim" && action === "add" && state === "base gone")
    return `${edition}: added here. It's not verified, because its simulation can no longer run.`;
  if (action === "hide" && keepsOriginal === true)
    return `${edition}: hid text that has since been merged into another page, where it's still shown.`;
  const description =
    action === "add" || keepsOriginal === true
      ? "added here"
      : action === "hide"
        ? target === "page"
          ? "leaves this page out"
          : "leaves a passage out"
        : action === "parameters"
          ? "uses its own numbers"
          : target === "ring"
            ? "chose a different ring"
            : "replaces the handbook's text";
  const baseNote = !isOutdated({ state })
    ? ""
    : state === "base changed"
      ? " The handbook's text has since changed, and the change hasn't been reviewed yet."
      : " The handbook has removed the original text.";
  return `${edition}: ${description}.${baseNote}`;
}

/** Renders the note below a passage that explains where it came from. Works without JavaScript. */
export function renderOverride(override: Override): Element {
  const { why, now: current, state, action } = override;
  const details: Element[] = why === "" ? [] : [element("p", {}, [text(why)])];
  const quotes = getBaseQuotes(override);
  if (action !== "add" && quotes.current !== undefined)
    details.push(...renderQuote("The handbook says:", quotes.current));
  if (quotes.former !== undefined) details.push(...renderQuote("When this was written, it said:", quotes.former));
  if (override.file !== undefined && current !== undefined && isOutdated(override)) {
    const hint = `After reviewing it, set basedOn: "${current.hash}" in ${override.file}.`;
    details.push(element("p", {}, [text(hint)]));
  }
  const properties = { className: ["edition-note"], dataState: state };
  return element("details", properties, [element("summary", {}, [text(describeOverride(override))]), ...details]);
}

const renderQuote = (label: string, quote: string): Element[] => [
  element("p", {}, [text(label)]),
  element(
    "blockquote",
    {},
    quote.split("\n\n").map((paragraph) => element("p", {}, [text(paragraph)])),
  ),
];
