// REST Client's {{$timestamp}}, {{$datetime}}, and {{$localDatetime}}.
import { UserError } from "@fieldbook/kernel";
import { quote } from "./request.ts";

const unitMs: Readonly<Record<string, number>> = { w: 6048e5, d: 864e5, h: 36e5, m: 6e4, s: 1000, ms: 1 };
const syntax =
  /^\$(?:timestamp|(datetime|localDatetime)\s+(rfc1123|iso8601|'[^']+'|"[^"]+"))(?:\s+(-?\d+)\s+(ms|[yMwdhms]))?$/;

function addOffset(nowMs: number, amount: number, unit: string): Date {
  if (unit in unitMs) return new Date(nowMs + amount * unitMs[unit]!);
  const date = new Date(nowMs);
  const day = date.getUTCDate();
  date.setUTCMonth(date.getUTCMonth() + amount * (unit === "y" ? 12 : 1));
  // January 31 plus a month is the end of February.
  if (date.getUTCDate() !== day) date.setUTCDate(0);
  return date;
}

/** Formats a date with the common Day.js tokens. */
function formatDate(date: Date, zoneMinutes: number, format: string, where: string): string {
  const shifted = new Date(date.getTime() + zoneMinutes * 60_000);
  const [YYYY, MM, DD, HH, mm, ss, SSS] = shifted.toISOString().split(/\D/);
  const [ddd, , MMM] = shifted.toUTCString().split(/,? /);
  const Z = (zoneMinutes < 0 ? "-" : "+") + new Date(Math.abs(zoneMinutes) * 60_000).toISOString().slice(11, 16);
  const padded = { YYYY, YY: YYYY!.slice(2), MMM, MM, DD, ddd, HH, mm, ss, SSS, Z, ZZ: Z.replace(":", "") };
  const tokens: Record<string, unknown> = { ...padded, M: +MM!, D: +DD!, H: +HH!, m: +mm!, s: +ss! };
  return format.replaceAll(/\[([^[\]]*)\]|([YMDdHhmsSZAa])\2*/g, (token, literal: string | undefined) => {
    if (literal !== undefined || token in tokens) return literal ?? String(tokens[token]);
    const known = Object.keys(tokens).join(", ");
    throw new UserError(`${where}: The date token ${quote(token)} isn't supported. Use ${known}, or [text].`);
  });
}

export function formatTime(expression: string, nowMs: number, where: string): string {
  const [whole, name, format, amount = "0", unit = "ms"] = syntax.exec(expression) ?? [];
  const date = addOffset(nowMs, Number(amount), unit);
  if (whole === undefined || !(date.getUTCFullYear() > 0 && date.getUTCFullYear() < 9999))
    throw new UserError(
      `${where}: ${quote(expression)} isn't a valid time. Write it like {{$timestamp -3 h}} or {{$datetime iso8601 1 d}}.`,
    );
  if (format === undefined) return String(Math.floor(date.getTime() / 1000));
  const isLocal = name === "localDatetime";
  if (!isLocal && format === "iso8601") return date.toISOString();
  if (!isLocal && format === "rfc1123") return date.toUTCString();
  const named = { iso8601: "YYYY-MM-DDTHH:mm:ssZ", rfc1123: "ddd, DD MMM YYYY HH:mm:ss ZZ" }[format];
  return formatDate(date, isLocal ? -date.getTimezoneOffset() : 0, named ?? format.slice(1, -1), where);
}
