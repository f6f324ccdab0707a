import type { BatchPicture, MarkEvent } from "@fieldbook/lab/internal";
import { count, cross, formatTime, path, rect, text } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { SceneKind, SceneView } from "../../kind.ts";

const slotsTop = 28;
const slotHeight = 25;
const historyHeight = 48;
/** The longest response that fits in a slot, in units of time. Each unit is drawn as one word. */
const maxWords = 90;

interface Frame {
  readonly picture: BatchPicture;
  readonly time: number;
  readonly width: number;
  /** The server's left edge. The queue is to the left of it. */
  readonly left: number;
  readonly bottom: number;
}

const isActive = ({ at, until = at }: MarkEvent, time: number): boolean => at <= time && time < until;

/** Draws a chat as a speech bubble, and a report as a page. */
function drawRequest(kind: string | undefined, x: number, y: number, className: string): string {
  if (kind === "chat")
    return path(`M${x - 5} ${y - 6}h10q3 0 3 3v4q0 3 -3 3h-5l-5 4v-4q-3 0 -3 -3v-4q0 -3 3 -3z`, className);
  return path(`M${x - 6} ${y - 8}h8l4 4v12h-12z`, className) + path(`M${x - 3} ${y}h6m-6 3.5h6`, "casing", 1.2);
}

/** Draws a response as two lines of words, which grow at the same rate in every slot. */
function drawResponse({ picture, time, width, left }: Frame, { name, at }: MarkEvent, y: number): string {
  const start = left + 30;
  const pitch = (width - start - (isNarrow(width) ? 42 : 120)) / (maxWords / 2);
  const length = Math.min(maxWords, time - at);
  const words = Array.from({ length: Math.ceil(length) }, (_, word) => {
    const x = start + Math.floor(word / 2) * pitch;
    return `M${x} ${y + (word % 2 === 0 ? -3.5 : 3.5)}h${Math.min(1, length - word) * pitch * 0.78}`;
  });
  const tokens = count((time - at) * picture.tokenRate);
  const isChat = name === "chat";
  const label = isNarrow(width) && !isChat ? tokens : `${name}, ${tokens} ${tokens === "1" ? "token" : "tokens"}`;
  return (
    drawRequest(name, left + 18, y, isChat ? "ok" : "ink") +
    path(words.join(""), `line ${isChat ? "ok" : "idle"}`, 4.5) +
    text(start + Math.ceil(length / 2) * pitch + 4, y + 4, label, `tiny ${isChat ? "bold ok" : "muted"}`)
  );
}

function drawServer(frame: Frame, responses: readonly MarkEvent[]): string {
  const { picture, width, left, bottom } = frame;
  const slots = Array.from({ length: picture.slots }, (_, slot) => {
    const y = slotsTop + (slot + 0.5) * slotHeight;
    const response = responses.find(({ name, of }) => of === `${name}-${slot}`);
    const isReserved = slot >= picture.cap;
    return (
      rect(
        left + 5,
        y - 11,
        width - left - 11,
        22,
        response?.name === "chat" ? "box ok" : response ? "box" : "tag",
        4,
      ) +
      (response ? drawResponse(frame, response, y) : text(left + 12, y + 4, "free", "tiny muted")) +
      (isReserved ? text(width - 12, y + 4, "chats only", "tiny end ok") : "")
    );
  });
  const heading = `**Model server:** ${isNarrow(width) ? "tokens so far" : `a batch of ${picture.slots} responses`}`;
  return (
    text(left, 14, heading, "muted") +
    rect(left, slotsTop - 4, width - left - 1, bottom - slotsTop + 8, "box actor", 7) +
    slots.join("")
  );
}

/** Draws the waiting chats and reports in two columns, oldest at the top, and the chats that gave up. */
function drawQueue({ left, bottom }: Frame, queued: readonly MarkEvent[], timeouts: number): string {
  const rows = Math.floor((bottom - slotsTop - 48) / 19);
  const columns = ["report", "chat"].map((kind, column) => {
    const x = (left - 10) * (0.28 + 0.44 * column);
    const total = queued.filter(({ of }) => of === kind).length;
    const shown = total > rows ? rows - 1 : total;
    const icons = Array.from({ length: shown }, (_, row) => drawRequest(kind, x, slotsTop + 11 + 19 * row, "retry"));
    return (
      icons.join("") +
      (total > shown ? text(x, slotsTop + 15 + 19 * shown, `+${total - shown}`, "tiny middle bold retry") : "")
    );
  });
  const [middle, tone] = [(left - 10) / 2, timeouts > 0 ? "bad" : "muted"];
  return (
    text(middle, 14, "Waiting", "middle bold retry") +
    rect(1, slotsTop - 4, left - 11, 19 * rows + 12, "box", 7) +
    columns.join("") +
    text(middle, bottom - 12, count(timeouts), `middle big ${tone}`) +
    text(middle, bottom + 3, "timed out", `middle small ${tone}`)
  );
}

/** Charts the slots that reports hold, with a cross for each chat that timed out. */
function drawHistory(frame: Frame, { from, until, clock }: SceneView, marks: readonly MarkEvent[]): string {
  const { picture, time, width, bottom } = frame;
  const [top, base] = [bottom + 36, bottom + 36 + historyHeight];
  const toX = (at: number): number => 1 + ((width - 2) * (at - from)) / (until - from);
  const reports = marks.filter(({ name }) => name === "report");
  const countHeld = (at: number): number => reports.filter((report) => isActive(report, at)).length;
  const changes = [from, ...reports.flatMap((report) => [report.at, report.until!])].filter(
    (at) => at >= from && at <= time,
  );
  const steps = changes
    .toSorted((a, b) => a - b)
    .map((at) => `H${toX(at)}V${base - (historyHeight * countHeld(at)) / picture.slots}`);
  const timeouts = marks.filter(({ name, at }) => name === "timeout" && at >= from && at <= time);
  return (
    text(0, top - 7, `Reports hold **${countHeld(time)} of ${picture.slots}** slots`, "small muted") +
    cross(width - 84, top - 11, 3) +
    text(width, top - 7, "chat times out", "small end muted") +
    rect(1, top, width - 2, historyHeight, "tag") +
    path(`M1 ${base}${steps.join("")}H${toX(time)}V${base}z`, "idle") +
    timeouts.map(({ at }) => cross(toX(at), base + 8, 2.5)).join("") +
    text(0, base + 26, formatTime(from, clock), "tiny muted") +
    text(width, base + 26, formatTime(until, clock), "tiny end muted")
  );
}

export const drawBatch: SceneKind<BatchPicture> = (picture, view) => {
  const marks = view.events.filter((event) => event.kind === "mark").filter(({ at }) => at <= view.until);
  return (time, width) => {
    const bottom = slotsTop + picture.slots * slotHeight;
    const frame: Frame = { picture, time, width, left: isNarrow(width) ? 66 : 100, bottom };
    const active = marks.filter((mark) => isActive(mark, time));
    const timeouts = marks.filter(({ name, at }) => name === "timeout" && at >= view.from && at <= time);
    const svg =
      drawQueue(
        frame,
        active.filter(({ name }) => name === "queued"),
        timeouts.length,
      ) +
      drawServer(frame, active) +
      drawHistory(frame, view, marks);
    return { svg, height: bottom + historyHeight + 66 };
  };
};
