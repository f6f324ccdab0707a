// Finds out how long a cached response lasts.
import type { Tools } from "../backend.ts";
import { listCommands } from "../calls.ts";
import type { Call } from "../calls.ts";
import { decodeBytes } from "../data/bytes.ts";
import { isDenied } from "../responses.ts";
import type { Response, Step } from "../types.ts";

/** An entry that expires within this time corrects itself. The simulator's long wait outlasts it. */
export const briefTtlSeconds = 900;

function readTtlSeconds(name: string, args: readonly string[]): number {
  if (/^p?(setex|expire)$/.test(name)) return Number(args[1]) / (name.startsWith("p") ? 1000 : 1);
  const option = name === "set" ? /\b([ep])x (\d+)/.exec(args.slice(2).join(" ").toLowerCase()) : null;
  return Number(option?.[2]) / (option?.[1] === "p" ? 1000 : 1);
}

/** Returns the TTL, in seconds, that these calls give each Redis key. */
export function readTtls(calls: readonly Call[]): Map<string, number> {
  const ttls = listCommands(calls).map(
    ({ name, args }) => [decodeBytes(args[0] ?? ""), readTtlSeconds(name, args)] as const,
  );
  return new Map(ttls.filter(([, seconds]) => seconds > 0));
}

/** Waits for late work and short TTLs, and then reads twice, because the first read may only start a refresh. */
export async function readLater(tools: Tools, read: Step): Promise<Response> {
  await tools.settle("takeover");
  if (isDenied(await tools.send(read))) await tools.signIn(read);
  await tools.pause("next-request");
  return tools.send(read);
}
