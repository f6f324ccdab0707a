import { exercise } from "fieldbook/exercises";

// `list.added` maps tags to items. Every add gets a unique tag.
export const shoppingList = exercise("removed-is-removed", {
  remove(list, item) {
    for (const [tag, value] of list.added) {
      if (value !== item) continue;
      list.added.delete(tag);
      list.removed.add(tag);
    }
  },

  // Another device sends its state.
  merge(list, other) {
    for (const tag of other.removed.toSorted()) {
      const item = list.added.get(tag);
      for (const [otherTag, value] of list.added) {
        if (value !== item) continue;
        list.added.delete(otherTag);
        list.removed.add(otherTag);
      }
      list.removed.add(tag);
    }
    for (const [tag, item] of other.added) {
      if (!list.removed.has(tag)) list.added.set(tag, item);
    }
  },
});
