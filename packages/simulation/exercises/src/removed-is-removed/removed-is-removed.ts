import { call, cut, scene } from "@fieldbook/engine";
import type { AnyNode, PlannedCall } from "@fieldbook/engine";
import { createLivenessClue, createSafetyClue } from "../clues.ts";
import type { CallContext, InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import { blameChange } from "../blame.ts";

/** One device's shopping list, on disk. */
export interface ShoppingList {
  /** Added items, keyed by a tag that's unique to each add. An item is on the list as long as it has a tag. */
  readonly added: Map<string, number>;
  /** For your code to use. It starts empty and is sent to other devices. */
  readonly removed: Set<string>;
}

/** Another device's state. */
export interface RemoteList {
  readonly added: readonly (readonly [tag: string, item: number])[];
  readonly removed: readonly string[];
}

export interface RemovedIsRemovedCode {
  remove(list: ShoppingList, item: number): void;
  merge(list: ShoppingList, other: RemoteList): void;
}

interface StoredList {
  readonly record: ShoppingList & { readonly lastRequests: Map<string, number> };
}

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const remove: AnyNode["on"][string] = (state, message, ctx) => {
    const { record } = state as StoredList;
    const requestId = message.body.msg_id ?? 0;
    // A duplicate request is applied once.
    if (requestId <= (record.lastRequests.get(message.src) ?? -1)) return;
    record.lastRequests.set(message.src, requestId);
    const before = [...record.added.keys()];
    readerHandlers["remove"]!(record, (message.body as unknown as { readonly element: number }).element);
    const response = { type: "remove_ok", tags: before.filter((tag) => !record.added.has(tag)).toSorted() };
    ctx.reply(message, response);
  };
  const merge: AnyNode["on"][string] = (state, message, ctx) => {
    readerHandlers["merge"]!((state as StoredList).record, message.body);
    ctx.reply(message, { type: "merge_ok" });
  };
  return { ...base, on: { ...base.on, remove, merge } };
}

const diagnose: InspectorFactory<RemovedIsRemovedCode> = () => {
  /** The tags that each device has removed or learned were removed, with the call in which it did. */
  const removals = new Map<string, Map<string, CallContext>>();
  return (invocation) => {
    const [before] = invocation.before;
    const [after] = invocation.after;
    const device = `Device ${invocation.server.slice(1)}`;
    const removedTags = removals.get(invocation.server) ?? new Map<string, CallContext>();
    removals.set(invocation.server, removedTags);
    const dropped = [...before.added].filter(([tag]) => !after.added.has(tag));
    if (invocation.handler === "remove") {
      const item = invocation.before[1];
      for (const [tag] of dropped) removedTags.set(tag, invocation);
      if (dropped.some(([, other]) => other !== item))
        return createSafetyClue(`${device} removed item ${item} but also removed another item.`);
      if (![...after.added.values()].includes(item)) return undefined;
      return createSafetyClue(`${device} removed item ${item} but left one of its tags in list.added.`);
    }
    const other = invocation.before[1];
    const resurrected = other.added.find(
      ([tag]) => removedTags.has(tag) && !before.added.has(tag) && after.added.has(tag),
    );
    for (const tag of other.removed) removedTags.set(tag, removedTags.get(tag) ?? invocation);
    if (resurrected !== undefined) {
      const reason = before.removed.has(resurrected[0]) ? "even though its tag was in" : "because its tag wasn't in";
      return createSafetyClue(
        `${device} knew that item ${resurrected[1]} had been removed. A merge added it back ${reason} list.removed.`,
        {
          blame: blameChange("added"),
          origin: {
            call: removedTags.get(resurrected[0])!,
            title: "The removal",
            message: `${device} removes item ${resurrected[1]}.`,
          },
        },
      );
    }
    const stale = [...after.added].find(([tag]) => other.removed.includes(tag));
    if (stale !== undefined)
      return createSafetyClue(`${device} was told that item ${stale[1]} had been removed but kept it in list.added.`);
    const lost = [...dropped, ...other.added].find(([tag]) => !removedTags.has(tag) && !after.added.has(tag));
    if (lost !== undefined)
      return createSafetyClue(`${device} dropped item ${lost[1]} in a merge even though nobody had removed that tag.`);
    if ([...removedTags.keys()].every((tag) => after.removed.has(tag))) return undefined;
    return createLivenessClue(
      `${device} knew about a removal but didn't keep its tag in list.removed, so it couldn't propagate the removal.`,
    );
  };
};

/** Adds and removes the same item on device 1. Clients only make a few updates, so each pair uses a new client. */
const addAndRemove = (index: number): readonly PlannedCall[] =>
  ["add", "remove"].map((update, step) => ({
    ...call(200 + 30 * index + 15 * step, `c${index + 2} ${update} n1`),
    fits: (item) => item === 1,
  }));

export const removedIsRemoved: Exercise = {
  id: "removed-is-removed",
  system: "or-set",
  chapter: "physics/crdts-and-working-offline",
  title: "Removed means removed",
  minutes: 35,
  question:
    "Several devices share a shopping list and work offline. When they sync, they exchange everything they have, and removed items come back. Change both functions so that a removed item stays removed, but an item that another device has just added stays on the list.",
  headlines: {
    "element-resurrected": "a removed item is back on the list.",
    "element-missing": "an added item is missing, even though nobody removed it.",
    "not-converged": "the devices had {span} to sync, and still show different lists.",
  },
  solved: "Removed items stay removed, and new ones stay on the list.",
  hints: [
    "The other device still has the item, and `merge` can’t tell whether it’s new or was removed here. So a removal has to leave a tombstone.",
    "Record the tags you remove in `list.removed`, and don’t add an item whose tag is there.",
    "The other device has removed items too, and sends their tags in `other.removed`. Remove them here and keep their tombstones, because a third device may still have them.",
  ],
  explanation:
    "This is an observed-remove set. A removal only affects the adds it has seen, so a concurrent add on another device survives. Tombstones have to be kept until every device has them.",
  uses: [
    {
      name: "list.added",
      description: "a map from tag to item. Every add gets a new tag, even for the same item",
    },
    {
      name: "list.removed",
      description: "an initially empty set of tags for your code. Other devices receive it as `other.removed`",
    },
    { name: "other.added, other.removed", description: "another device’s `[tag, item]` pairs and removed tags" },
  ],
  handlers: ["remove", "merge"],
  helpers: {},
  diagnose,
  install,
  testCases: [
    {
      title: "A tombstone is deleted while a device is still offline",
      scene: scene(
        { nodes: 3, calm: true, shown: [0, 4_300] },
        { ...call(5, "c1 add n1"), fits: (item) => item === 1 },
        ...Array.from({ length: 120 }, (_, index) => addAndRemove(index)).flat(),
        call(4_200, "c1 read n1"),
        cut([150, 4_000], "n1 n2 | n3"),
      ),
    },
  ],
};
