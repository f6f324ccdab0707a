/** Draws each node's state above its lane, with the faults that can hit it. */
import { listMoves, parseMove, toggleFault } from "@fieldbook/book/puzzles";
import type { Cell, Move, Panel, Position } from "@fieldbook/book/puzzles";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { describeMove, formatDuration, getName, getVerb } from "./describe.ts";
import { drawIcon } from "./icons.ts";

const faultStatuses = { crash: "Crashed", pause: "Frozen" };

/** Returns the class that styles a node's panel and lane. */
export const getConditionClass = ({ fault, isInCharge }: Panel): string =>
  `net-${fault ?? (isInCharge ? "in-charge" : "up")}`;

const drawCell = ({ text, tone, icon }: Cell): Markup =>
  icon === undefined
    ? markup`<span class="net-cell tone-${tone}">${text}${tone === "retry" && markup`<span class="sr-only"> (pending)</span>`}</span>`
    : markup`<span class="net-thing tone-${tone}" role="img" aria-label="${text}">${drawIcon(icon)}</span>`;

function drawValue(value: string | readonly Cell[]): Content {
  if (typeof value === "string") return value;
  return value.length === 0 ? "–" : value.map(drawCell);
}

function drawTimer({ timer }: Panel, { plan }: Position): Content {
  if (timer === undefined) return undefined;
  const left = Math.max(0, timer.until - plan.until);
  const fraction = Math.min(1, left / timer.length).toFixed(2);
  return markup`<div class="net-timer" style="--left:${fraction}">${timer.label} <span>in </span>${formatDuration(left)}</div>`;
}

function drawFaultButton(position: Position, fault: Move, icon?: Markup): Content {
  const move = toggleFault(position, fault);
  if (!listMoves(position).includes(move)) return undefined;
  return markup`<button type="button" class="net-fault" data-key="${fault}" data-move="${move}" aria-label="${describeMove(position, move)}">${icon}<span>${getVerb(move)}</span></button>`;
}

function drawLink(position: Position, fault: Move): Markup {
  const lanes = Object.keys(position.rules.cast.lanes);
  const [from = 0, to = 0] = parseMove(fault).nodes.map((node) => lanes.indexOf(node));
  const isCut = position.faults.has(fault);
  const button = drawFaultButton(position, fault, drawIcon(isCut ? "cross" : "scissors"));
  return markup`<div class="net-link${isCut && " net-cut"}" data-span="${to - from}" style="--from:${from};--span:${to - from}">${button}</div>`;
}

function drawNode(position: Position, node: string, faults: readonly Move[]): Markup {
  const panel = position.panels[node]!;
  const { fault, tone = "plain", isLarge, fields = {} } = panel;
  const name = getName(position, node);
  const values = Object.entries(fields).map(
    ([label, value]) => markup`<div class="net-field"><span>${label}</span> <b>${drawValue(value)}</b></div>`,
  );
  const buttons = faults
    .filter((move) => parseMove(move).nodes.join() === node)
    .map((move) => drawFaultButton(position, move));
  return markup`<div class="net-node ${getConditionClass(panel)} tone-${fault ? "gone" : tone}" role="group" aria-label="${name}">
<div class="net-name">${name}</div><div class="net-status${isLarge === true && " net-large"}">${fault ? faultStatuses[fault] : panel.status}</div>
${values}${drawTimer(panel, position)}<div class="net-faults">${buttons}</div></div>`;
}

function drawAside(position: Position): Content {
  const { aside } = position.rules.cast;
  if (aside === undefined) return undefined;
  const panel = position.panels[aside.node]!;
  return markup`<div class="net-aside tone-${panel.tone}" data-key="aside"><div class="net-name">${aside.name}</div><div class="net-status">${panel.status}</div>${drawTimer(panel, position)}</div>`;
}

export function drawPanels(position: Position, isPlayable: boolean): Markup {
  const faults = isPlayable ? position.rules.faults : [];
  const links = faults.filter((move) => move.startsWith("cut.")).map((move) => drawLink(position, move));
  const nodes = Object.keys(position.rules.cast.lanes).map((node) => drawNode(position, node, faults));
  return markup`${isPlayable && drawAside(position)}${links.length > 0 && markup`<div class="net-links" data-key="links">${links}</div>`}
<div class="net-nodes" data-key="nodes">${nodes}</div>`;
}
