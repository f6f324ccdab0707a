import { maxCodeLength, pack, unpack } from "../../shared/code-link.ts";
import type { CheckRequest } from "./worker.ts";

/** Chat and email clients start to truncate longer links. */
const maxFragmentLength = 8_000;

/** Encodes a history in a URL fragment, which browsers never send to the server. Returns `undefined` if it's too large. */
export async function buildHistoryFragment({
  text,
  model,
  consistency,
  singleKey,
}: CheckRequest): Promise<string | undefined> {
  if (text.length > maxCodeLength) return undefined;
  const fields = Object.entries({
    history: await pack(text),
    model,
    consistency,
    keys: singleKey === true ? "single" : "",
  }).filter(([, value]) => value !== "");
  const fragment = `#${new URLSearchParams(fields).toString()}`;
  return fragment.length > maxFragmentLength ? undefined : fragment;
}

/** Decodes `buildHistoryFragment`. Returns `undefined` for any other fragment, such as a heading's ID. */
export async function decodeHistoryFragment(fragment: string): Promise<CheckRequest | "damaged" | undefined> {
  const fields = new URLSearchParams(fragment.slice(1));
  const packed = fields.get("history");
  if (packed === null) return undefined;
  const text = await unpack(packed);
  if (text === undefined) return "damaged";
  return {
    text,
    model: fields.get("model") ?? "",
    consistency: fields.get("consistency") ?? "",
    ...(fields.get("keys") === "single" && { singleKey: true }),
  };
}
