import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";
import type { Write } from "./log-shipping-run.ts";

const cellSeconds = 5;
const rows = { primary: 0, standby: 1, clients: 2 } as const;

/**
 * Returns the cell that shows each lost write. One at the very end of a cell of timeouts counts toward the next cell,
 * or it would turn hundreds of timeouts red.
 */
function placeLostWrites(writesByCell: readonly (readonly Write[])[]): readonly number[] {
  return writesByCell.flatMap((sent, cell) => {
    const acknowledged = sent.filter(({ isAcknowledged }) => isAcknowledged);
    const shownIn = acknowledged.length > sent.length / 2 ? cell : Math.min(cell + 1, writesByCell.length - 1);
    return acknowledged.filter(({ survives }) => !survives).map(() => shownIn);
  });
}

/**
 * Records five seconds of writes per cell, and colors each cell by most of its writes. The promoted standby stored exactly
 * the writes that survive.
 */
export function recordLastMinute(record: Recorder, writes: readonly Write[], cutAt: number, crashAt: number): void {
  const cells = crashAt / cellSeconds;
  const promotedAt = crashAt + 3;
  const writesByCell = Array.from({ length: cells }, (_, cell) =>
    writes.filter(({ at }) => Math.min(cells - 1, Math.floor(at / cellSeconds)) === cell),
  );
  const lostCells = placeLostWrites(writesByCell);
  for (const [cell, sent] of writesByCell.entries()) {
    const acknowledged = sent.filter(({ isAcknowledged }) => isAcknowledged);
    const lost = lostCells.filter((each) => each === cell).length;
    const isMost = (total: number): boolean => total > sent.length / 2;
    const isStored = isMost(sent.filter(({ survives }) => survives).length);
    const at = (cell + 1) * cellSeconds;
    record(state(at, `${rows.primary}/${cell}`, "stored"));
    record(state(crashAt + 1, `${rows.primary}/${cell}`, "gone"));
    if (isStored) record(state(at, `${rows.standby}/${cell}`, "stored"));
    if (isStored) record(state(at, `${rows.standby}/cursor`, cell + 1));
    const respondedAt = Math.max(at, ...acknowledged.map((write) => write.at + write.latency));
    record(state(respondedAt, `${rows.clients}/${cell}`, isMost(acknowledged.length) ? "stored" : "timeout"));
    if (isMost(acknowledged.length)) record(mark(respondedAt, isStored ? "replicated" : "alone"));
    else record(mark(at, "timeout"));
    if (isMost(acknowledged.length) && !isStored) {
      record(state(respondedAt, rows.primary, "stopped waiting", "retry"));
    }
    if (lost === 0) continue;
    record(state(promotedAt, `${rows.clients}/${cell}`, "lost"));
    record(state(promotedAt, `${rows.clients}/${cell}/text`, lost));
  }
  record(state(0, `${rows.standby}/cursor`, 0));
  if (lostCells.length > 0) {
    const range = `${Math.min(...lostCells)}-${Math.max(...lostCells)}`;
    record(state(promotedAt, `${rows.standby}/${range}`, "never arrived", "bad"));
    record(state(promotedAt, `${rows.clients}/${range}`, "acknowledged, then lost", "bad"));
  }
  const isCut = cutAt < crashAt && !writes.some(({ at, survives }) => survives && at > cutAt + 1);
  if (isCut) record(state(cutAt, rows.standby, "unreachable", "bad"));
  record(state(crashAt + 1, rows.primary, "crashed", "bad"));
  record(state(promotedAt, rows.standby, "the new primary", "ok"));
  record(mark(crashAt + 1, "crash"));
  record(mark(promotedAt, "promoted"));
}
