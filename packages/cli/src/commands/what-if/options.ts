import { parseDuration } from "@fieldbook/kernel/internal";
import type { Change } from "@fieldbook/load";
import type { ThousandsSeparator } from "@fieldbook/assess";
import { parsePercentage, parseInteger } from "../../numbers.ts";
import { UserError } from "../../terminal.ts";
import type { UnreadOptions } from "../../unread-input.ts";

export interface WhatIfOptions extends UnreadOptions {
  readonly history: readonly string[];
  readonly thousands?: ThousandsSeparator;
  readonly numbers?: string;
  readonly notSummed?: true;
  readonly column?: readonly string[];
  readonly load: string;
  readonly retries?: string;
  readonly instances?: string;
  readonly queue?: string;
  readonly objective: string;
  readonly servers?: string;
  readonly timeout?: string;
  readonly attempts?: string;
  readonly service?: string;
  readonly output?: string;
  readonly force?: true;
  readonly json?: true;
}

const parseDecimal = (text: string): number => Number(text.replace(",", "."));

/** Parses "+30%", "- 10 %", "x2", or "1.3x" as a multiple of today's load. */
export function parseLoad(input: string): number {
  const text = input.replaceAll(/\s/g, "").replace("−", "-");
  const percent = /^([-+]\d+(?:[.,]\d+)?)%$/.exec(text);
  const times = /^(?:[x×](\d+(?:[.,]\d+)?)|(\d+(?:[.,]\d+)?)[x×])$/.exec(text);
  const factor = percent !== null ? 1 + parseDecimal(percent[1]!) / 100 : parseDecimal(times?.[1] ?? times?.[2] ?? "");
  if (times === null && percent === null) {
    throw new UserError(`--load takes a change such as +30% or 2x; got "${input}".`);
  }
  if (factor > 0 && factor <= 10) return factor;
  throw new UserError(`--load must be above 0 and at most 10x today's load; got "${input}".`);
}

/** Parses "hits=requests". A column's name can contain "=", and a role can't. */
export function parseColumnRole(input: string): readonly [column: string, role: string] {
  const [, column, role] = /^(.+)=([^=]+)$/.exec(input) ?? [];
  if (column === undefined || role === undefined)
    throw new UserError(`--column takes NAME=ROLE, such as hits=requests; got "${input}".`);
  return [column.trim(), role.trim()];
}

export const parseObjective = (input: string): number => parsePercentage("--objective", input, "99.9");

/** Parses "2s" or "250 ms" into µs. */
export function parseTimeout(input: string | undefined): number | undefined {
  if (input === undefined) return undefined;
  const time = parseDuration(input.replace(",", ".")) ?? 0;
  if (time >= 1_000) return time;
  throw new UserError(`--timeout takes a duration, such as 2s or 250ms; got "${input}".`);
}

/**
 * Parses the proposed change and the current instance count.
 *
 * @param recorded The instance count in the history, if it has one.
 */
export function parseChange(
  { retries, instances: input, queue }: WhatIfOptions,
  recorded: number | undefined,
): { readonly change: Change; readonly instances: number | undefined } {
  const match = /^(\d+)?(?:\+(\d+))?$/.exec((input ?? "").replaceAll(/\s/g, ""));
  if (match === null || input?.trim() === "") {
    throw new UserError(
      `--instances takes the number to add, such as +2, or the current number and the number to add, such as 4+2.`,
    );
  }
  const [, first, added] = match;
  const current = added === undefined ? recorded : first === undefined ? recorded : Number(first);
  if (input !== undefined && current === undefined) {
    throw new UserError(`The history has no instance count. If there are 4, use --instances 4+${added ?? "2"}.`);
  }
  const after = added === undefined ? Number(first) : current! + Number(added);
  if (input !== undefined && !(current! >= 1 && after >= 1 && after <= 100_000)) {
    throw new UserError(`--instances takes a number from 1 to 100000; got "${input}".`);
  }
  const change = {
    ...(input === undefined ? {} : { instances: after }),
    ...(queue === undefined ? {} : { queue: parseInteger("--queue", queue, 0, 1_000_000) }),
    ...(retries === undefined ? {} : { retryBudget: parsePercentage("--retries", retries, "10%") }),
  };
  return { change, instances: current };
}
