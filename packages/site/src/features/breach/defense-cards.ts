/** The cards about how far a break-in gets, and which defenses stop it. */
import {
  assets,
  boxes,
  breakIn,
  budget,
  buildCompany,
  containable,
  countWeeks,
  defenseIds,
  defenses,
  isContained,
  listLostAssets,
} from "@fieldbook/book/breach";
import type { Breach, DefenseId, Plan, Theft } from "@fieldbook/book/breach";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content } from "../../drawing/dashboard/markup.ts";
import { listHints } from "../stage/card.ts";
import type { Card, Moves } from "../stage/card.ts";
import { drawMap } from "./map.ts";
import { describeRoute, formatTally, readMoves, renderOption, renderOutcomeTabs } from "./parts.ts";

const losesEverything = (breach: Breach): boolean => listLostAssets(breach).length === assets.length;

const describeBreach = (breach: Breach): Content => markup`${formatTally(breach)} ${describeRoute(breach)}`;

export const spreadCard: Card = {
  title: "An example company",
  goal: "Select a machine to hand it to an intruder. Which two in the top row cost you the whole bottom row?",
  stillGoal: "An intruder takes one machine. Which two in the top row cost you the whole bottom row?",
  solution: ["lose:Portal", "lose:Wiki", "lose:Build"],
  hint: listHints("Follow the arrows out of each machine in the top row. What a machine is for doesn’t matter."),
  view(moves, context) {
    const world = buildCompany();
    const tried = readMoves(moves, "lose", boxes);
    const start = tried.at(-1);
    const intact: Breach = { world, held: new Map(), stolen: new Map(), isIsolated: false };
    const breach = start === undefined ? intact : breakIn(world, start);
    const worst = boxes.slice(0, 3).filter((name) => losesEverything(breakIn(world, name)));
    const isSolved = worst.every((name) => tried.includes(name));
    const answer = isSolved && `It’s ${worst.join(" and ")}. `;
    return {
      picture: drawMap(breach, context, { verb: "lose", showsHops: true, turn: moves.length }),
      feedback:
        start === undefined
          ? "Nothing has fallen yet. Each arrow leads from a machine to something it can open."
          : [answer, describeBreach(breach)],
      isSolved,
    };
  },
};

const thefts: Readonly<Record<Theft, { readonly label: string; readonly tag?: string }>> = {
  disk: { label: "Build’s disk", tag: "old disk" },
  wire: { label: "Build’s traffic", tag: "traffic" },
  machine: { label: "Build, running" },
};
const theftIds: readonly Theft[] = ["disk", "wire", "machine"];
const encryptions: Plan = ["disk", "tls"];

export const encryptionCard: Card = {
  title: "Encrypt everything",
  goal: "Turn on both kinds of encryption. Then select the theft that they don’t stop.",
  stillGoal: "Both kinds of encryption are on. Which theft don’t they stop?",
  solution: ["buy:disk", "steal:wire", "buy:tls", "steal:machine"],
  hint: listHints("The buttons under the picture turn encryption on. The ones above it choose what was stolen."),
  view(moves, context) {
    const { plan } = readPurchases(readMoves(moves, "buy", encryptions));
    const theft = readMoves(moves, "steal", theftIds).at(-1) ?? "disk";
    const world = buildCompany(plan);
    const breach = breakIn(world, "Build", theft);
    const tabs = theftIds.map((id) => ({
      move: `steal:${id}`,
      label: thefts[id].label,
      breach: breakIn(world, "Build", id),
      isSelected: id === theft,
    }));
    const options = encryptions.map((id) =>
      renderOption(`buy:${id}`, defenses[id].name, plan.includes(id) ? "On" : "Off", plan.includes(id)),
    );
    const unencrypted = breakIn(buildCompany(), "Build", theft).held.size;
    const comparison = `Without encryption, it would be ${unencrypted === breach.held.size ? "the same" : unencrypted}.`;
    const reason = breach.stolen.has("disk:Build") && " Build can read its own disk, so the intruder can too.";
    return {
      picture: markup`${renderOutcomeTabs(tabs, context)}
${drawMap(breach, context, { showsHops: true, buildTag: thefts[theft].tag, turn: moves.length })}
${!context.isStill && markup`<div class="breach-options" data-columns="2">${options}</div>`}`,
      feedback: plan.length === 0 ? describeBreach(breach) : markup`${formatTally(breach)} ${comparison}${reason}`,
      isSolved: plan.length === encryptions.length && breach.held.size > 0,
    };
  },
};

const formatWeeks = (weeks: number): string => `${weeks} ${weeks === 1 ? "week" : "weeks"}`;

interface Purchases {
  readonly plan: Plan;
  /** Why the last selection didn't simply add or remove that one defense. */
  readonly notice?: string;
}

function toggleDefense(plan: Plan, id: DefenseId): Purchases {
  const { name, weeks, needs } = defenses[id];
  if (plan.includes(id)) {
    const dependent = plan.find((other) => defenses[other].needs === id);
    const rest = plan.filter((other) => other !== id && other !== dependent);
    if (dependent === undefined) return { plan: rest };
    return { plan: rest, notice: `${defenses[dependent].name} needs ${name}, so you got both back.` };
  }
  if (needs !== undefined && !plan.includes(needs)) return { plan, notice: `Buy ${defenses[needs].name} first.` };
  if (countWeeks(plan) + weeks <= budget) return { plan: [...plan, id] };
  return { plan, notice: `${name} takes ${formatWeeks(weeks)}. Select something you’ve bought to give it back.` };
}

const readPurchases = (selected: readonly DefenseId[]): Purchases =>
  selected.reduce<Purchases>(({ plan }, id) => toggleDefense(plan, id), { plan: [] });

function describePlan(plan: Plan, start: string): Content {
  const world = buildCompany(plan);
  const open = containable.filter((name) => listLostAssets(breakIn(world, name)).length > 0);
  if (open.length === 0) {
    return `Contained, in ${formatWeeks(countWeeks(plan))}. The first machine still falls, but it leads nowhere.`;
  }
  if (!open.includes(start)) return markup`<b>${start} leads nowhere now.</b> See what happens if ${open[0]} falls.`;
  const breach = breakIn(world, start);
  const isApproved = plan.includes("approval") && listLostAssets(breach)[0] === "Firmware";
  return [describeBreach(breach), isApproved && "The approver can’t see what’s inside it."];
}

/** Reports what the last selection changed, since the route on screen often stays the same. */
function describePurchase(selected: readonly DefenseId[]): string {
  const id = selected.at(-1);
  const { plan } = readPurchases(selected);
  if (id === undefined || isContained(plan)) return "";
  const [before, after] = [buildCompany(readPurchases(selected.slice(0, -1)).plan), buildCompany(plan)];
  const changes = containable.flatMap((start) => {
    const [from, to] = [breakIn(before, start).held.size, breakIn(after, start).held.size];
    return from === to ? [] : [`losing ${start} now costs ${to}, not ${from}`];
  });
  return `${defenses[id].name} is ${plan.includes(id) ? "on" : "off"}: ${changes.join(", and ") || "neither count changes"}. `;
}

/** Names the first defense that a working plan still lacks, without giving away the whole plan. */
function hintAtPlan(moves: Moves): ReturnType<Card["hint"]> {
  const { plan } = readPurchases(readMoves(moves, "buy", defenseIds));
  const hints: readonly (readonly [DefenseId, string])[] = [
    ["forwarding", "Three arrows leave Build, and you have to cut them all. Start with the dashed one."],
    ["approval", "Build needs its deploy key, so you can’t take that away. Have Deploy ask for something more."],
    ["secondBuild", "The arrow down the side isn’t a key. What would show that Build’s image was tampered with?"],
  ];
  const missing = hints.find(([id]) => !plan.includes(id));
  if (missing !== undefined) return { text: missing[1], move: `buy:${missing[0]}` };
  if (isContained(plan)) return { text: "This plan works. There’s more than one way to contain Wiki." };
  return { text: "Take Wiki’s keys away, or make them useless there. You may have to give something back first." };
}

export const budgetCard: Card = {
  title: "Eight weeks to spend",
  goal: "Keep the bottom row safe, whether Wiki or Build falls.",
  solution: ["buy:spares", "buy:approval", "buy:forwarding", "buy:secondBuild"],
  hint: hintAtPlan,
  view(moves, context) {
    const selected = readMoves(moves, "buy", defenseIds);
    const { plan, notice } = readPurchases(selected);
    const start = readMoves(moves, "lose", containable).at(-1) ?? "Build";
    const world = buildCompany(plan);
    const tabs = containable.map((name) => ({
      move: `lose:${name}`,
      label: `If ${name} falls`,
      breach: breakIn(world, name),
      isSelected: name === start,
    }));
    const options = defenseIds.map((id) => {
      const { name, weeks, cost } = defenses[id];
      return renderOption(
        `buy:${id}`,
        name,
        markup`${formatWeeks(weeks)}<span class="breach-cost">${cost}</span>`,
        plan.includes(id),
      );
    });
    const left = markup`<p class="breach-budget"><b>${formatWeeks(budget - countWeeks(plan))}</b> left</p>`;
    const bought = markup`<p class="breach-plan">${plan.map((id) => defenses[id].name).join(" + ")}</p>`;
    const isPurchase = moves.at(-1)?.startsWith("buy:") === true;
    return {
      picture: markup`${renderOutcomeTabs(tabs, context)}
${drawMap(breakIn(world, start), context, { showsHops: true, turn: moves.length })}
${context.isStill ? bought : markup`<div class="breach-options">${left}${options}</div>`}`,
      feedback: isPurchase
        ? (notice ?? [describePurchase(selected), describePlan(plan, start)])
        : describePlan(plan, start),
      isSolved: isContained(plan),
    };
  },
};

const rootBypass =
  "The root key also opens Deploy, since approval only applies to Build’s key. Deploy then opens DNS and Firmware.";

export const remainingPathsCard: Card = {
  title: "What’s left",
  goal: "All seven defenses are on. Select the machine that still leads to the whole bottom row.",
  stillGoal: "All seven defenses are on. Which machine still leads to the whole bottom row?",
  solution: ["lose:Bastion"],
  hint: listHints("It doesn’t face the internet, and it has only one key."),
  view(moves, context) {
    const breach = breakIn(buildCompany(defenseIds), readMoves(moves, "lose", boxes).at(-1) ?? "Portal");
    return {
      picture: drawMap(breach, context, { verb: "lose", showsHops: true, turn: moves.length }),
      feedback: [describeBreach(breach), losesEverything(breach) && rootBypass],
      isSolved: losesEverything(breach),
    };
  },
};
