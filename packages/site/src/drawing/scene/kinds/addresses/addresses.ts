import type { AddressesPicture } from "@fieldbook/lab/internal";
import { clamp, cross, path, rect, text } from "../../draw.ts";
import type { Point } from "../../draw.ts";
import { isNarrow } from "../../kind.ts";
import type { SceneKind } from "../../kind.ts";
import { drawSymbols } from "../../legend.ts";
import type { LegendEntry } from "../../legend.ts";

const maxPhones = 60;
const rowHeight = 30;
/** Distances from the partition. The two sides mirror each other. */
const [serverNear, tableNear, tableFar, serverFar, phonesNear] = [19, 25, 41, 63, 74];

interface Frame {
  readonly picture: AddressesPicture;
  readonly width: number;
  readonly columns: number;
  /** The y coordinate of the partition. */
  readonly middle: number;
  /** The number of phones that have arrived on each side. */
  readonly arrived: number;
  /** The addresses that both servers have assigned, in the order that it happened. */
  readonly doubles: readonly number[];
  readonly time: number;
}

const toX = ({ picture, width }: Frame, address: number): number => 9 + ((width - 18) * (address + 0.5)) / picture.pool;

function drawPhone(x: number, y: number, width: number, label: string, tone: string): string {
  const isDouble = tone === "bad";
  return (
    rect(x - width / 2, y - 13, width, 26, isDouble ? "bad" : `box ${tone}`, 4) +
    path(`M${x - 3} ${y + 9.5}h6`, isDouble ? "casing" : `line ${tone}`) +
    text(x, y + 2, label, `tiny middle ${isDouble ? "bold inverse" : ""}`)
  );
}

/** Draws a server, its table of assigned addresses, and its phones. */
function drawSide(frame: Frame, side: number, addresses: readonly number[]): string {
  const { picture, width, columns, middle, arrived, doubles, time } = frame;
  const toY = (distance: number): number => middle + (side === 0 ? -distance : distance);
  const band = (x: number, bandWidth: number, near: number, far: number, className: string, radius = 0): string =>
    rect(x, Math.min(toY(near), toY(far)), bandWidth, far - near, className, radius);
  const locate = (phone: number): Point => [
    (((phone % columns) + 0.5) * width) / columns,
    toY(phonesNear + 13 + Math.floor(phone / columns) * rowHeight),
  ];
  const getTone = (address: number | undefined): string =>
    address === undefined ? "retry" : doubles.includes(address) ? "bad" : "ok";
  const phoneWidth = Math.min(18, width / columns - 4);
  const tick = (width - 18) / picture.pool - 0.8;
  const phones = Array.from({ length: arrived }, (_, phone) =>
    drawPhone(...locate(phone), phoneWidth, String(addresses[phone] ?? "–"), getTone(addresses[phone])),
  );
  const expected = Array.from({ length: picture.phones - arrived }, (_, phone) => {
    const [x, y] = locate(arrived + phone);
    return rect(x - phoneWidth / 2, y - 13, phoneWidth, 26, "tag", 4);
  });
  const ticks = addresses.map((address) => band(toX(frame, address) - tick / 2, tick, tableNear, tableFar, "ok"));
  const connect = (phone: number, tone: string): string => {
    const [address, [x, y]] = [addresses[phone], locate(phone)];
    if (address === undefined) return "";
    const route = `M${toX(frame, address)} ${toY(tableFar)}V${toY(serverFar + 5)}H${x}V${y}`;
    return path(route, `line ${tone}`, 2) + rect(x - phoneWidth / 2 - 2, y - 15, phoneWidth + 4, 30, `line ${tone}`, 6);
  };
  // The latest conflict stays connected, so that a still frame traces one address to both of its phones.
  const offer =
    (time < arrived + 1 ? connect(arrived - 1, "ok") : "") + connect(addresses.indexOf(doubles.at(-1) ?? -1), "bad");
  const wingY = toY(phonesNear + Math.ceil(picture.phones / columns) * rowHeight + 6) + 4;
  const quota = (picture.pool * picture.quota) / 100;
  const labelY = toY((tableFar + serverFar) / 2) + 4;
  const free = quota - addresses.length;
  return (
    band(1, width - 2, serverNear, serverFar, "box actor", 6) +
    band(9, width - 18, tableNear, tableFar, "box") +
    expected.join("") +
    offer +
    ticks.join("") +
    text(9, labelY, side === 0 ? "East" : "West", "bold halo") +
    text(
      width - 9,
      labelY,
      `thinks **${free}** of its ${quota} ${free === 1 ? "is" : "are"} free`,
      "small end muted halo",
    ) +
    text(
      0,
      wingY,
      side === 0 ? "Phones in one wing, with their addresses" : "Phones in the other wing",
      "small muted",
    ) +
    phones.join("")
  );
}

/** Draws the broken link, and joins the two entries of each address that's assigned twice. */
function drawPartition(frame: Frame): string {
  const { width, middle, doubles } = frame;
  const joins = doubles.map((address) => `M${toX(frame, address)} ${middle - tableNear}v${2 * tableNear}`).join("");
  return (
    path(joins, "line bad", 1.5) +
    path(`M0 ${middle}H${width}`, "line dashed", 1.5) +
    rect(width / 2 - 48, middle - 10, 96, 20, "tag", 10) +
    cross(width / 2 - 34, middle, 4) +
    text(width / 2 - 23, middle + 4, "link down", "bold bad")
  );
}

export const drawAddresses: SceneKind<AddressesPicture> = (picture, view) => {
  const picks = view.events
    .filter((event) => event.kind === "state")
    .filter(({ of }) => /^[01]\/\d+$/.test(of))
    .map(({ at, of }) => ({ at, side: Number(of[0]), address: Number(of.slice(2)) }));
  return (time, width) => {
    const columns = isNarrow(width) ? 15 : 20;
    const made = picks.filter(({ at }) => at <= time);
    const all = made.map(({ address }) => address);
    const doubles = all.filter((address, index) => all.indexOf(address) < index);
    const arrived = clamp(Math.floor(time), 0, picture.phones);
    // The height fits the most phones, so fewer phones leave a margin on both sides.
    const middle = phonesNear + (maxPhones / columns) * rowHeight + 14;
    const frame: Frame = { picture, width, columns, middle, arrived, doubles, time };
    const sides = [0, 1].map((side) =>
      drawSide(
        frame,
        side,
        made.filter((pick) => pick.side === side).map(({ address }) => address),
      ),
    );
    const count = (tone: string, total: number, label: string): LegendEntry => [
      (x, y) => rect(x - 4, y - 6, 8, 12, tone === "bad" ? tone : `box ${tone}`, 2),
      `**${total}** ${label}`,
    ];
    const legend: LegendEntry[] = [
      count("ok", made.length - 2 * doubles.length, "phones online"),
      count("bad", 2 * doubles.length, "share an address"),
      [(x, y) => path(`M${x} ${y - 6}v12`, "line bad", 1.5), `**${doubles.length}** in both records`],
      count("retry", 2 * arrived - made.length, "turned away"),
    ];
    const svg = sides.join("") + drawPartition(frame) + drawSymbols(legend, 2 * middle + 16, width);
    return { svg, height: 2 * middle + (isNarrow(width) ? 39 : 22) };
  };
};
