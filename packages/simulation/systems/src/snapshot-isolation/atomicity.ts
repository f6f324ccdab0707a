/** Atomicity invariants: a transaction has the same outcome on every key, and its client sees that outcome. */
import { createViolation } from "@fieldbook/engine";
import type { Property } from "@fieldbook/engine";
import { atMostOnceWording, atomicCommitWording } from "@fieldbook/engine/former-wordings";
import type { Row, SnapshotState, TransactMessage } from "./snapshot-state.ts";

/** Tracks the rows of a shard that changed since the last check. */
class RowTracker {
  readonly #lastRows = new Map<string, Row>();

  listChangedRows(name: string, { rows }: Readonly<SnapshotState>): readonly (readonly [key: number, row: Row])[] {
    return [...rows].filter(([key, row]) => {
      const rowKey = `${name} ${key}`;
      const isNew = this.#lastRows.get(rowKey) !== row;
      this.#lastRows.set(rowKey, row);
      return isNew;
    });
  }
}

/** Peng and Dabek, section 2.2: the primary's outcome applies to all keys. */
export const allOrNothing: Property<SnapshotState> = {
  id: "all-or-nothing",
  description: "A transaction that is committed on one key is not rolled back on another.",
  formerWording: atomicCommitWording,
  watch() {
    const rows = new RowTracker();
    /** The first key seen for each start timestamp. */
    const committed = new Map<number, number>();
    const rolledBack = new Map<number, number>();
    return ({ name, state }) => {
      for (const [key, row] of rows.listChangedRows(name, state)) {
        for (const { start } of row.versions) if (!committed.has(start)) committed.set(start, key);
        for (const start of row.rolledBack) if (!rolledBack.has(start)) rolledBack.set(start, key);
        const partialStart = [...row.versions.map(({ start }) => start), ...row.rolledBack].find(
          (start) => committed.has(start) && rolledBack.has(start),
        );
        if (partialStart === undefined) continue;
        const [committedKey, rolledBackKey] = [committed, rolledBack].map((keys) => String(keys.get(partialStart)));
        return createViolation(
          "partial-commit",
          "Transaction {start} committed on key {committedKey} but rolled back on key {rolledBackKey}.",
          { start: partialStart, committedKey: committedKey!, rolledBackKey: rolledBackKey! },
        );
      }
      return undefined;
    };
  },
};

interface SeenRequest {
  readonly writes: readonly number[];
  rejected: boolean;
  start: number | undefined;
}

/** Each operation writes a unique value, which identifies the writer of a version. */
export const atMostOnce: Property<SnapshotState> = {
  id: "once-if-at-all",
  description:
    "A client's transaction is committed at most once, with the requested writes, and never if it was rejected.",
  formerWording: atMostOnceWording,
  watch() {
    const rows = new RowTracker();
    const seenRequests = new Map<number, SeenRequest>();
    const requests = new Map<string, number>();
    return ({ name, state }, _nodes, _time, message, event) => {
      if (message?.body.type === "transact") {
        const { writes, value, msg_id: requestId } = message.body as TransactMessage["body"];
        requests.set(`${message.src} ${requestId}`, value);
        if (!seenRequests.has(value)) seenRequests.set(value, { writes, rejected: false, start: undefined });
      }
      for (const { dest, body } of event?.sent ?? []) {
        const value = body.type === "error" ? requests.get(`${dest} ${body.in_reply_to}`) : undefined;
        if (value === undefined) continue;
        const operation = seenRequests.get(value)!;
        operation.rejected = true;
        if (operation.start !== undefined)
          return createViolation("abort-after-commit", "{value} is committed, but its client gets an abort.", {
            value,
          });
      }
      for (const [key, row] of rows.listChangedRows(name, state)) {
        for (const { value, start } of row.versions) {
          const operation = seenRequests.get(value);
          if (operation?.writes.includes(key) !== true)
            return createViolation(
              "unrequested-write",
              "{value} is committed on key {key}, but no client requested it.",
              { value, key },
            );
          if (operation.rejected)
            return createViolation(
              "commit-after-abort",
              "{value} is committed on key {key}, but its client got an abort.",
              { value, key },
            );
          operation.start ??= start;
          if (operation.start === start) continue;
          return createViolation(
            "applied-twice",
            "{value} is committed on key {key}, and its transaction ran twice: from {firstStart} and from {start}.",
            { value, key, firstStart: operation.start, start },
          );
        }
      }
      return undefined;
    };
  },
};
