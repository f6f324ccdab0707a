import { getBrowserKey } from "../../shared/browser-work.ts";
import { SavedText } from "../../shared/saved-text.ts";
import { parseFields } from "../../shared/storage.ts";
import type { CheckRequest } from "./worker.ts";

/** Holds the reader's history, along with its model and guarantee, as JSON. */
export const savedHistory = new SavedText(getBrowserKey("history", "current"), getBrowserKey("history", "other:"));

const toText = (value: unknown): string => (typeof value === "string" ? value : "");

export function parseSavedHistory(json: string | undefined): CheckRequest {
  const { text, model, consistency, singleKey } = parseFields(json);
  return {
    text: toText(text),
    model: toText(model),
    consistency: toText(consistency),
    ...(singleKey === true && { singleKey }),
  };
}

export function describeHistory(json: string): string {
  const lines = parseSavedHistory(json).text.trim().split("\n");
  return `You also have another history, which ends with “${lines.at(-1)!.slice(0, 60)}” on line ${lines.length}.`;
}
