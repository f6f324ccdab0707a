import { msPerDay, parseTimestamp } from "@fieldbook/assess";
import { UserError } from "../../terminal.ts";
import type { UnreadOptions } from "../../unread-input.ts";

export interface DeliveryOptions extends UnreadOptions {
  readonly repo: string;
  readonly deploys?: readonly string[];
  readonly incidents?: readonly string[];
  readonly service?: string;
  readonly serviceNames?: readonly string[];
  readonly environment?: string;
  readonly path?: string;
  readonly branch?: string;
  readonly tags?: readonly string[];
  readonly preReleases?: true;
  readonly since?: string;
  readonly until?: string;
  readonly within: string;
  readonly zone: string;
  readonly json?: true;
  readonly markdown?: true;
}

/** @param isLast Whether a date with no time means the end of that day. */
function parseDate(option: string, text: string | undefined, isLast: boolean): number | undefined {
  if (text === undefined) return undefined;
  const timestamp = parseTimestamp(text);
  if (timestamp === undefined) throw new UserError(`${option} takes a date such as 2026-12-03; got "${text}".`);
  return isLast && !text.includes(":") ? timestamp + msPerDay : timestamp;
}

export const readPeriod = ({
  since,
  until,
}: DeliveryOptions): { from: number | undefined; until: number | undefined } => ({
  from: parseDate("--since", since, false),
  until: parseDate("--until", until, true),
});
