/** The cards about getting an intruder out. */
import {
  boxes,
  buildCompany,
  cleanBox,
  eviction,
  isEvicted,
  runSteps,
  startAfterFlawedEviction,
  startCleanup,
} from "@fieldbook/book/breach";
import type { Cleanup, CleanupStep } from "@fieldbook/book/breach";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { listHints } from "../stage/card.ts";
import type { Card, CardContext } from "../stage/card.ts";
import { drawMap } from "./map.ts";
import { formatKey, formatTally, readMoves, renderOption } from "./parts.ts";

const maxStepsShown = 6;

function renderPlan(label: string, steps: readonly string[]): Markup {
  const shown = [...(steps.length > maxStepsShown ? ["…"] : []), ...steps.slice(-maxStepsShown)];
  return markup`<p class="breach-plan">${label}: ${shown.join(" → ") || "none yet"}</p>`;
}

function describeCleaning(name: string, state: Cleanup): Content {
  const via = state.held.get(name)?.via;
  if (via === undefined) return markup`<b>${name} stays clean.</b> The intruder holds ${state.held.size} others.`;
  const reason =
    via.key === "image"
      ? `Its next image comes from ${via.from}`
      : markup`The new ${formatKey(via.key)} key went to ${via.from}`;
  const others = [...state.held].filter(([other, { hop }]) => other !== name && hop > 0).map(([other]) => other);
  const spread = others.length > 0 && ` You changed the key to ${others.join(" and ")} too, and they read the new one.`;
  return markup`<b>The intruder is back on ${name}.</b> ${reason}, which you haven’t won back.${spread}`;
}

export const rollingCard: Card = {
  title: "One machine at a time",
  goal: "Select a machine to rebuild it and change the keys that it has or accepts. Find the two that keep reopening each other.",
  stillGoal: "Rebuilding a machine changes the keys that it has or accepts. Which two keep reopening each other?",
  solution: ["clean:Build", "clean:Deploy", "clean:Bastion"],
  hint: listHints("Clean Build first, since no arrow points to it. Then try the machines that it pointed to."),
  view(moves, context) {
    const order = readMoves(moves, "clean", boxes);
    let state = startCleanup(buildCompany());
    /** For each cleaned box, the box that last reopened it. */
    const reopeners = new Map<string, string | undefined>();
    for (const name of order) {
      state = cleanBox(state, name);
      reopeners.set(name, state.held.get(name)?.via?.from);
    }
    const loop = [...reopeners].filter(([name, from]) => from !== undefined && reopeners.get(from) === name);
    const last = order.at(-1);
    const answer = loop.length > 0 && `It’s ${loop.map(([name]) => name).join(" and ")}. `;
    return {
      picture: markup`${drawMap(state, context, { verb: "clean", turn: moves.length })}${renderPlan("Cleaned", order)}`,
      feedback: last === undefined ? formatTally(state) : [answer, describeCleaning(last, state)],
      isSolved: loop.length > 0,
    };
  },
};

const labels: Readonly<Record<CleanupStep, readonly [name: string, note: string]>> = {
  rotate: ["Rotate", "Replace listed keys"],
  rebuild: ["Rebuild", "Wipe the servers"],
  reconnect: ["Reconnect", "Go back online"],
  isolate: ["Isolate", "Cut off the servers"],
  test: ["Test", "Try the old keys"],
  search: ["Search", "Look on the disks"],
  audit: ["Audit", "Ask the locks"],
};

function renderSteps(offered: readonly CleanupStep[], plan: readonly CleanupStep[], { isStill }: CardContext): Markup {
  const options = offered.map((step) => renderOption(`do:${step}`, ...labels[step]));
  const names = plan.map((step) => labels[step][0]);
  return markup`${!isStill && markup`<div class="breach-options" data-steps>${options}</div>`}${renderPlan("Steps", names)}`;
}

function describeEvictionStep(step: CleanupStep | undefined, state: Cleanup): string {
  const { held, stolen, world, isIsolated } = state;
  const heldServers = [...held].filter(([name]) => world.servers.includes(name));
  const reopened = heldServers.filter(([, { hop }]) => hop > 0).length;
  const offline = isIsolated ? " You’re still offline." : "";
  if (step === undefined) return "Each held server gives away whatever keys it has.";
  if (step === "isolate") return "The servers are cut off, and so are your customers. DNS isn’t yours to unplug.";
  if (reopened > 0) return `Stolen keys reopened ${reopened} of your clean machines.`;
  if (step === "rotate") {
    if (stolen.size > 0) return "You delivered the new keys to machines that are still held.";
    return `The stolen keys no longer work.${offline}`;
  }
  if (heldServers.length > 0) return "The old machines are online, and give away whatever keys they have now.";
  return `Every server is clean${stolen.size > 0 ? ", but the stolen keys still work" : ""}.${offline}`;
}

export const evictCard: Card = {
  title: "Put the steps in order",
  goal: "Evict the intruder, who moves after each of your steps. End with the service back online.",
  solution: eviction.map((step) => `do:${step}`),
  hint: listHints(
    "Each repair is undone as soon as the intruder moves. Which step stops them from moving?",
    "Do both repairs before you reconnect.",
  ),
  view(moves, context) {
    const offered: readonly CleanupStep[] = ["rotate", "rebuild", "reconnect", "isolate"];
    const plan = readMoves(moves, "do", offered);
    const state = runSteps(startCleanup(buildCompany()), plan);
    return {
      picture: markup`${drawMap(state, context, { turn: moves.length })}${renderSteps(offered, plan, context)}`,
      feedback: isEvicted(state)
        ? "You’re online, and the intruder has no machine and no working key."
        : markup`${formatTally(state)} ${describeEvictionStep(plan.at(-1), state)}`,
      isSolved: isEvicted(state),
    };
  },
};

function describeCheck(step: CleanupStep | undefined, before: Cleanup, after: Cleanup): Content {
  const { inventory, rotated } = after;
  const found = inventory.find((key) => !before.inventory.includes(key));
  if (found !== undefined) {
    return markup`DNS accepts a second key, ${formatKey(found)}, which was made for Billing’s invoice email. It’s on your list now, and it still works.`;
  }
  if (step === "audit") return "Every key that a lock accepts has a name that’s on your list.";
  if (step === "search") return "The disks have no unlisted key. But these are new disks, and you wiped the old ones.";
  if (step === "rotate") return `All ${inventory.length} rotations report success, and the new keys work.`;
  if (step === undefined) return "Every server is clean, and every rotation reported success.";
  const accepted = inventory.filter((key) => !rotated.includes(key));
  if (accepted.length === 0) return `All ${inventory.length} old keys on your list are rejected.`;
  return accepted.map((key) =>
    before.rotated.includes(key)
      ? markup`The old ${formatKey(key)} key still works! You changed the wrong user’s key, and now know which to change. `
      : markup`The old ${formatKey(key)} key still works. `,
  );
}

export const missedKeyCard: Card = {
  title: "Clean servers, and still not out",
  goal: "You followed the plan, and DNS is still held. Finish the job, and prove that it’s finished.",
  solution: ["do:audit", "do:rotate", "do:test", "do:rotate", "do:test"],
  still: ["do:audit", "do:test"],
  hint: listHints(
    "Two things went wrong, and no one check finds both.",
    "Is every key on your list? Did every rotation really happen?",
  ),
  view(moves, context) {
    const offered: readonly CleanupStep[] = ["test", "search", "audit", "rotate"];
    const plan = readMoves(moves, "do", offered);
    const before = runSteps(startAfterFlawedEviction(), plan.slice(0, -1));
    const state = runSteps(before, plan.slice(-1));
    // The picture shows what the defender knows, or it would give the answer away.
    const stolen = new Map([...state.stolen].filter(([key]) => !state.rotated.includes(key)));
    const hiddenKeys = [...stolen.keys()].filter((key) => !state.inventory.includes(key));
    const isSolved = isEvicted(state) && plan.lastIndexOf("test") > plan.lastIndexOf("rotate");
    const status = isEvicted(state) ? "DNS looks fine, but you have no proof yet." : "DNS is still held.";
    return {
      picture: markup`${drawMap({ ...state, stolen }, context, { hiddenKeys, turn: moves.length })}${renderSteps(offered, plan, context)}`,
      feedback: isSolved
        ? `No lock accepts an unlisted key, and all ${state.inventory.length} old keys are rejected.`
        : markup`<b>${status}</b> ${describeCheck(plan.at(-1), before, state)}`,
      isSolved,
    };
  },
};
