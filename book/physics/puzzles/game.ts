/** Compiles moves into an ordinary plan, which the engine reruns from the start after each one. */
import type { Microseconds } from "@fieldbook/kernel";
import type { Fault, Plan } from "@fieldbook/lab";
import { advance, findNextChange } from "./advance.ts";
import { isBlocked, isWon, parseMove } from "./position.ts";
import type { Envelope, Position, RowContent } from "./position.ts";
import type { Move, Rules } from "./puzzle.ts";
import { hop } from "./rerun.ts";

export const maxMoves = 30;

/** The duration of a move. */
const tick: Microseconds = 100;
/** Moves look instantaneous, so one wait covers all the timers that were started a few moves apart. */
const waitOverrun = maxMoves * tick;
const never: Microseconds = 1e12;

const endingVerbs: Readonly<Record<string, string>> = { pause: "resume", cut: "heal", crash: "restart" };
const faultNotes: Readonly<Record<string, string>> = {
  crash: "crashes",
  restart: "restarts",
  reboot: "reboots",
  pause: "freezes",
  resume: "wakes up",
};

export function startGame(rules: Rules, isFixed: boolean): Position {
  const { cast, calls, from = 0, opening = [] } = rules;
  const { mutant, config } = isFixed ? (rules.fixed ?? {}) : rules.broken;
  const system = cast.system.with({
    config,
    workload: (base) => ({ ...base, timeout: never, next: (_client, k) => calls[k] && { ...calls[k], think: 0 } }),
  });
  const plan: Plan = {
    nodes: cast.nodes,
    clients: 1 + Math.max(0, ...calls.map(({ client = 0 }) => client)),
    operations: calls.length,
    // Clients start a few hops apart, so that they reach the nodes in order.
    script: calls.flatMap(({ client = 0, at = from + 1 + 4 * hop * client, when }, k) =>
      when ? [] : { client, k, at },
    ),
    mutant,
    faults: [],
    deliverySchedule: new Map(),
    clocks: [],
    core: [],
    calm: true,
    recovers: false,
    healedAt: never,
    until: from,
  };
  const empty = {
    moves: [],
    offered: [],
    held: [],
    faults: new Map(),
    facts: new Map(),
    rows: [],
    panels: {},
    traceHash: "",
  };
  const first = advance({ ...empty, rules, isFixed, system, plan, verdict: "unknown" }, from + tick);
  return { ...playAll(first, opening), previous: undefined, moves: [], rows: [] };
}

/** Returns the move that starts a fault or, if it's in effect, ends it. */
export function toggleFault({ faults, rules }: Position, fault: Move): Move {
  const { verb } = parseMove(fault);
  const canEnd = faults.has(fault) && (verb !== "crash" || rules.canRestart === true);
  return canEnd ? fault.replace(verb, endingVerbs[verb]!) : fault;
}

function listFaultMoves(position: Position): Move[] {
  const isUp = (node: string): boolean => !position.faults.has(`crash.${node}`);
  return position.rules.faults
    .map((fault) => toggleFault(position, fault))
    .filter((move) => move.startsWith("restart.") || parseMove(move).nodes.every(isUp));
}

const waits = new WeakMap<Position, Microseconds>();

/** Returns how long a wait would take, or Infinity if it would change nothing. */
export function getWait(position: Position): Microseconds {
  if (!waits.has(position)) waits.set(position, findNextChange(position) - position.plan.until);
  return waits.get(position)!;
}

const isOver = (position: Position): boolean => isWon(position) || position.moves.length >= maxMoves;

/** Lists the legal moves, starting with those that a healthy network would make. */
export function listMoves(position: Position): Move[] {
  if (isOver(position)) return [];
  const forEachHeld = (verb: string): Move[] => position.held.map(({ id }) => `${verb}.${id}`);
  const wait = getWait(position) < Infinity ? ["wait"] : [];
  return [...forEachHeld("deliver"), ...wait, ...listFaultMoves(position), ...forEachHeld("drop")];
}

const advanceOneTick = (position: Position, rows: readonly RowContent[] = []): Position =>
  advance(position, position.plan.until + tick, rows);

function deliver(position: Position, message: Envelope): Position {
  const { plan, faults } = position;
  const deliverySchedule = new Map(plan.deliverySchedule).set(message.key, [plan.until + 1 - message.sentAt]);
  const unread: RowContent = { kind: "delivered", message, note: ["can’t read it yet", "gone"] };
  return advanceOneTick(
    { ...position, plan: { ...plan, deliverySchedule } },
    faults.has(`pause.${message.to}`) ? [unread] : [],
  );
}

function createFault(move: Move, at: Microseconds): Fault {
  const { verb, nodes } = parseMove(move);
  if (verb === "cut") return { kind: "partition", sides: [[nodes[0]!], [nodes[1]!]], at, until: never };
  return { kind: verb === "pause" ? "pause" : "crash", node: nodes[0]!, at, until: verb === "reboot" ? at + 1 : never };
}

function applyFault(position: Position, move: Move): Position {
  const { verb, nodes } = parseMove(move);
  const at = position.plan.until + 1;
  const faults = new Map(position.faults);
  const planned = [...position.plan.faults];
  for (const [start, fault] of position.faults) {
    // A crash also ends a freeze.
    if (toggleFault(position, start) !== move && !(verb === "crash" && start === `pause.${nodes[0]}`)) continue;
    planned[planned.indexOf(fault)] = { ...fault, until: verb === "crash" ? at + 1 : at };
    faults.delete(start);
  }
  if (position.rules.faults.includes(move)) {
    planned.push(createFault(move, at));
    if (verb in endingVerbs) faults.set(move, planned.at(-1)!);
  }
  const row: RowContent =
    verb === "cut" || verb === "heal"
      ? { kind: verb, from: nodes[0]!, to: nodes[1]! }
      : { kind: "note", node: nodes[0]!, note: [faultNotes[verb]!, "gone"] };
  const lost = position.held.filter((message) => isBlocked(faults, message));
  const held = position.held.filter((message) => !lost.includes(message));
  const rows = [row, ...lost.map((message) => ({ kind: "lost", message }) as const)];
  return advanceOneTick({ ...position, faults, held, plan: { ...position.plan, faults: planned } }, rows);
}

function applyMove(position: Position, move: Move): Position {
  const { verb } = parseMove(move);
  const message = position.held.find(({ id }) => move === `${verb}.${id}`);
  const released = { ...position, held: position.held.filter((other) => other !== message) };
  if (message !== undefined && verb === "deliver") return deliver(released, message);
  if (message !== undefined && verb === "drop") return advanceOneTick(released, [{ kind: "lost", message }]);
  if (move === "wait" && getWait(position) < Infinity) {
    const length = getWait(position);
    return advance(position, position.plan.until + length + waitOverrun, [{ kind: "wait", length }]);
  }
  if (listFaultMoves(position).includes(move)) return applyFault(position, move);
  return advanceOneTick(position, [{ kind: "skipped", move }]);
}

/** Makes the calls whose conditions have just been met. */
function makeDueCalls(position: Position): Position {
  const { rules, plan, panels, rows } = position;
  const script = plan.script!;
  const due = rules.calls.flatMap(({ client = 0, node, when }, k) => {
    if (when === undefined || script.some((call) => call.k === k)) return [];
    const name = `n${node + 1}`;
    const received = rows.flatMap((row) => (row.kind === "delivered" && row.message.to === name ? row.message : []));
    return when(panels[name]!, received.at(-1)?.label) ? { client, k, at: plan.until + 1 } : [];
  });
  return due.length === 0 ? position : advanceOneTick({ ...position, plan: { ...plan, script: [...script, ...due] } });
}

/** Makes a move. An impossible one, such as delivering a message that the fix never sends, is recorded as skipped. */
export const play = (previous: Position, move: Move): Position => ({
  ...makeDueCalls(applyMove(previous, move)),
  previous,
  moves: [...previous.moves, move],
});

/** Makes moves until they run out or the game is over. */
export const playAll = (from: Position, moves: readonly Move[]): Position =>
  moves.reduce((position, move) => (isOver(position) ? position : play(position, move)), from);
