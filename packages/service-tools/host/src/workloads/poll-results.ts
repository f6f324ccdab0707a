import type { Value } from "@fieldbook/check";
import { list } from "./responses.ts";
import type { FieldSchema } from "./responses.ts";

/** The messages that a poll returned for one log. */
export type PollResult = readonly [key: string, messages: readonly (readonly [offset: number, message: Value])[]];

const isPair = (pair: Value): boolean => Array.isArray(pair) && pair.length === 2 && Number.isInteger(pair[0]);

export const pollResults: FieldSchema = {
  description: "an object with a list of [offset, message] for each log",
  read(field) {
    if (field === null || typeof field !== "object" || Array.isArray(field)) return undefined;
    const results = Object.entries(field).map(([key, messages]) => [key, list.read(messages)] as const);
    const isValid = results.every(([, messages]) => Array.isArray(messages) && messages.every(isPair));
    return isValid ? (results as readonly Value[]) : undefined;
  },
};

/** Whether a poll found nothing new. */
export const isEmpty = (results: readonly PollResult[]): boolean =>
  results.every(([, messages]) => messages.length === 0);

/** Reads a poll's output from the history. */
export const asPollResults = (output: Value | undefined): readonly PollResult[] =>
  (output ?? []) as unknown as readonly PollResult[];
