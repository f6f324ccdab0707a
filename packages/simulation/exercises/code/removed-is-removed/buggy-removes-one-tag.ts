import { exercise } from "fieldbook/exercises";

// `list.added` maps tags to items. Every add gets a unique tag.
export const shoppingList = exercise("removed-is-removed", {
  remove(list, item) {
    for (const [tag, value] of [...list.added].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
      if (value !== item) continue;
      list.added.delete(tag);
      list.removed.add(tag);
      return;
    }
  },

  // Another device sends its state.
  merge(list, other) {
    for (const tag of other.removed) {
      list.added.delete(tag);
      list.removed.add(tag);
    }
    for (const [tag, item] of other.added) {
      if (!list.removed.has(tag)) list.added.set(tag, item);
    }
  },
});
