import type { Microseconds } from "@fieldbook/kernel";
import type { Incident } from "../graph/declaration.ts";
import { join } from "./fields.ts";
import { duration } from "./quantities.ts";
import { incidentKinds } from "./read-environment.ts";
import type { Reader, ParseContext } from "./parse-context.ts";
import type { MapEntry, MapNode } from "./yaml-tree.ts";

/** Reads an incident. Its end can be a duration, such as `for: 30 s`, instead of `until: 150 s`. */
export const incident: Reader<Incident> = {
  ...incidentKinds,
  read(node, path, context) {
    const parsed = incidentKinds.read(node.kind === "map" ? withEnd(node, path, context) : node, path, context);
    if (parsed === undefined) return undefined;
    const isInstant = parsed.kind === "cache-flush";
    if (isInstant ? parsed.until < parsed.at : parsed.until <= parsed.at) {
      context.rejectAt(`${path}.until`, "An incident must end after it starts.", "Use a time after `at`.");
    }
    return parsed;
  },
};

/** Adds `until` to an incident whose end follows from other keys. */
function withEnd(node: MapNode, path: string, context: ParseContext): MapNode {
  const findEntry = (name: string): MapEntry | undefined => node.entries.find(({ key }) => key === name);
  const length = findEntry("for");
  const until = findEntry("until");
  const at = findEntry("at");
  if (length !== undefined && until !== undefined) {
    const message = "Both `until` and `for` are set.";
    context.reject(length.keyAt, path, message, "Remove one of them.");
    return { ...node, entries: node.entries.filter((entry) => entry !== length) };
  }
  const start = at === undefined ? undefined : duration().read(at.value, join(path, "at"), context);
  // An instantaneous incident ends when it starts.
  const isInstant = findEntry("cache-flush") !== undefined || isFlush(findEntry("kind"));
  if (length === undefined && until === undefined && isInstant && start !== undefined && at !== undefined) {
    return withUntil(node, undefined, start, at);
  }
  if (length === undefined) return node;
  const lengthValue = duration(1).read(length.value, join(path, "until"), context);
  return withUntil(node, length, (start ?? 0) + (lengthValue ?? 1), length);
}

const isFlush = (kind: MapEntry | undefined): boolean =>
  kind?.value.kind === "scalar" && kind.value.text === "cache-flush";

function withUntil(node: MapNode, replaced: MapEntry | undefined, end: Microseconds, anchor: MapEntry): MapNode {
  const entries = node.entries.filter((entry) => entry !== replaced);
  const value = { kind: "scalar", text: `${end} us`, at: anchor.value.at } as const;
  return { ...node, entries: [...entries, { key: "until", keyAt: anchor.keyAt, value }] };
}
