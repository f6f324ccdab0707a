import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

/** The number of customers that the scene draws. */
const shown = 70;

/** Returns a function that records one customer's old and new server. The first 70 steps place them, and the next 70 move them. */
export function createOwnerRecorder(record: Recorder, servers: number, total: number, isRing: boolean) {
  const sizes = Array.from({ length: total }, () => 0);
  const addCell = (server: number): string => `${server}/${(sizes[server]! += 1) - 1}`;
  return (customer: number, hash: number, from: number, to: number): void => {
    const placedAt = customer + 1;
    const at = placedAt + shown;
    if (from !== to) record(mark(at, to >= servers ? "needed" : "needless"));
    if (customer >= shown) return;
    const cell = addCell(from);
    const lookup = isRing
      ? `ring owner was **${from}**, is **${to}**`
      : `mod ${servers} = **${from}**, mod ${total} = **${to}**`;
    record(state(at, "note", `Hash ${hash}: ${lookup}`));
    record(state(at, cell, from === to ? "stays" : to >= servers ? "needed" : "needless"));
    record(state(placedAt, `${cell}/text`, from));
    record(state(placedAt, cell, "placed"));
    record(state(placedAt, "note", `Hash ${hash}: ${isRing ? "ring owner is" : `mod ${servers} =`} **${from}**`));
    record(state(at, `${cell}/text`, to));
    if (to < servers) return;
    const arrival = addCell(to);
    record(state(at, arrival, "arrived"));
    record({ kind: "message", at, end: at + 4, from: cell, to: arrival, label: "", tone: "ok" });
  };
}
