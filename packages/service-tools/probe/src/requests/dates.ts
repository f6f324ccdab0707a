// REST Client's {{$timestamp}}, {{$datetime}}, and {{$localDatetime}}.
import { UserError } from "@fieldbook/kernel";
import dayjs from "dayjs";
import type { ManipulateType } from "dayjs";
import utc from "dayjs/plugin/utc.js";
import { quote } from "./request.ts";

dayjs.extend(utc);

const syntax =
  /^\$(?:timestamp|(datetime|localDatetime)\s+(rfc1123|iso8601|'[^']+'|"[^"]+"))(?:\s+(-?\d+)\s+(ms|[yMwdhms]))?$/;

export function formatTime(expression: string, nowMs: number, where: string): string {
  const [whole, name, format, amount = "0", unit = "ms"] = syntax.exec(expression) ?? [];
  const date = dayjs.utc(nowMs).add(Number(amount), unit as ManipulateType);
  if (whole === undefined || !(date.year() > 0 && date.year() < 9999))
    throw new UserError(
      `${where}: ${quote(expression)} isn't a valid time. Write it like {{$timestamp -3 h}} or {{$datetime iso8601 1 d}}.`,
    );
  if (format === undefined) return String(date.unix());
  const isLocal = name === "localDatetime";
  if (!isLocal && format === "iso8601") return date.toISOString();
  if (!isLocal && format === "rfc1123") return date.toDate().toUTCString();
  const named = { iso8601: "YYYY-MM-DDTHH:mm:ssZ", rfc1123: "ddd, DD MMM YYYY HH:mm:ss ZZ" }[format];
  return (isLocal ? date.local() : date).format(named ?? format.slice(1, -1));
}
