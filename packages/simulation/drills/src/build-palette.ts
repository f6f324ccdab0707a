import type { Action, ServiceGraph } from "@fieldbook/load";
import { formatDuration, minute } from "./clock.ts";
import type { Panel, PlayerAction } from "./drill.ts";
import type { ResponseFile } from "./palette-file.ts";
import type { Verb } from "./verbs.ts";
import { verbs } from "./verbs.ts";
import type { Effect, RevertibleChange, Target } from "./verb-effects.ts";
import { effectsOf } from "./verb-effects.ts";

/** Converts an action as written in a file, such as "scale shop 3", to its ID. */
export const toActionId = (text: string): string => text.trim().split(/\s+/).join(":");

/** Reports whether a response applies to an action. Without an amount, it covers them all, except for scaling in. */
export function covers({ action }: Pick<ResponseFile, "action">, id: string): boolean {
  const actionPrefix = toActionId(action);
  return (
    id === actionPrefix ||
    (actionPrefix.includes(":") && id.startsWith(`${actionPrefix}:`) && !/^scale:.*:in$/.test(id))
  );
}

/** Builds every combination of verb, target, and amount for a graph. */
export function buildPalette(
  graph: ServiceGraph,
  changes: readonly RevertibleChange[],
  responses: readonly ResponseFile[],
): readonly PlayerAction[] {
  const services = Object.keys(graph.services);
  const teams = responses.flatMap(({ action, reply }) => {
    const [, team] = /^escalate:([\w-]+)$/.exec(toActionId(action)) ?? [];
    return team === undefined || reply === undefined ? [] : [team];
  });
  return (Object.keys(verbs) as Verb[]).flatMap((verb) =>
    [...new Set(verb === "escalate" ? [...services, ...teams] : services)].flatMap((service) => {
      const target = { service, graph, changes: changes.filter((change) => change.service === service) };
      return effectsOf[verb](target).map((effect) => buildAction(verb, target, effect, responses));
    }),
  );
}

function buildAction(verb: Verb, target: Target, effect: Effect, responses: readonly ResponseFile[]): PlayerAction {
  const { amount, name, done, duration, once } = effect;
  const id = [verb, target.service, ...(amount?.slice(0, 1) ?? [])].join(":");
  // Later responses override earlier ones, key by key.
  const overrides: Partial<ResponseFile> = Object.fromEntries(
    responses.filter((response) => covers(response, id)).flatMap((response) => Object.entries(response)),
  );
  const { after: ready = effect.ready, means = effect.means, ends = [], loses } = overrides;
  const ended = ends.map((incident): Action => ({ kind: "end-incident", at: ready, incident }));
  const isEscalation = verb === "escalate";
  const does = [...(overrides.does ?? effect.does(ready)), ...ended];
  const noOp = does.length === 0 && loses === undefined ? effect.noOp : undefined;
  const delay = `${isEscalation ? "They reply" : "Takes effect"} in ${formatDuration(ready)}.`;
  return {
    id,
    choice: { verb, target: target.service, ...(amount && { amount: amount[1] }) },
    name,
    done: noOp?.done ?? done,
    means: noOp === undefined ? `${means} ${delay}` : `${noOp.because} This will do nothing.`,
    // Two minutes are enough to run a command and see the first full minute of its effect.
    takes: isEscalation ? minute : 2 * minute,
    ready,
    does,
    because: "",
    ...(noOp !== undefined && { noOp: noOp.because }),
    ...(duration !== undefined && overrides.does === undefined && { duration }),
    ...(loses !== undefined && { loses }),
    ...(once && { once }),
    ...(isEscalation && { opens: buildReplyPanel(target, overrides.reply, ready) }),
  };
}

function buildReplyPanel({ service, changes }: Target, reply: string | undefined, comesAfter: number): Panel {
  const last = changes.at(-1);
  const lastChange =
    last === undefined ? "We haven't changed anything." : `Our last change (${last.at}): ${last.what}.`;
  const metrics = `We see {rate ${service}} requests per second, {errors ${service}} errors, and {busy ${service}} utilization.`;
  const text = reply ?? `${metrics} ${lastChange}`;
  return { id: `reply:${service}`, kind: "text", name: `Reply from ${service}`, takes: 0, comesAfter, text };
}
