import type { QueueEntry } from "./queue-entry.ts";
import { isBefore } from "./queue-entry.ts";

/** A binary min-heap of events. `push` and `pop` are O(log n). */
export class EventHeap<Item> {
  readonly entries: QueueEntry<Item>[] = [];
  first: QueueEntry<Item> | undefined = undefined;

  push(entry: QueueEntry<Item>): void {
    const { entries } = this;
    let index = entries.length;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (isBefore(entries[parent]!, entry)) break;
      entries[index] = entries[parent]!;
      index = parent;
    }
    entries[index] = entry;
    this.first = entries[0];
  }

  /** Removes the first event. The heap must not be empty. */
  pop(): QueueEntry<Item> {
    const { entries } = this;
    const entry = entries[0]!;
    const last = entries.pop()!;
    if (entries.length > 0) this.#siftDown(last);
    this.first = entries.length > 0 ? entries[0] : undefined;
    return entry;
  }

  #siftDown(entry: QueueEntry<Item>): void {
    const { entries } = this;
    let index = 0;
    for (let child = 1; child < entries.length; child = 2 * index + 1) {
      if (child + 1 < entries.length && isBefore(entries[child + 1]!, entries[child]!)) child += 1;
      if (isBefore(entry, entries[child]!)) break;
      entries[index] = entries[child]!;
      index = child;
    }
    entries[index] = entry;
  }
}
