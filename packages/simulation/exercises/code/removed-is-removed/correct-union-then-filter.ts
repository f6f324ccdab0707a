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
    for (const [tag, item] of other.added) list.added.set(tag, item);
    for (const tag of other.removed) list.removed.add(tag);
    for (const tag of list.removed) list.added.delete(tag);
  },
});
