import { call, copied, crash, pause, scene } from "@fieldbook/engine";
import type { AnyNode, Message, Run } from "@fieldbook/engine";
import { createLivenessClue, createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext } from "../exercise-context.ts";

type Status = "alive" | "suspect" | "faulty";

/** A gossip update about one server. */
export interface Update {
  readonly member: string;
  /** The member's incarnation number. Only the member itself can increment it. */
  readonly incarnation: number;
  readonly status: Status;
}

export interface MemberState {
  /** This server's view of each other server. */
  readonly beliefs: Map<string, Update>;
  /**
   * This server's incarnation number, which is sent with all of its messages. A restart resets it to the one in `disk`.
   */
  incarnation: number;
  /** On disk. */
  readonly disk: { incarnation: number; [field: string]: unknown };
  [field: string]: unknown;
}

export interface NotDeadCode {
  silent(state: MemberState, server: Update, ctx: ExerciseContext): void;
  heard(state: MemberState, update: Update, ctx: ExerciseContext): void;
}

const severity: Readonly<Record<Status, number>> = { alive: 0, suspect: 1, faulty: 2 };

/** Reports whether one status is worse than another. */
export const isWorse = (a: Status, b: Status): boolean => severity[a] > severity[b];

/** Updates this server's view of another and gossips the change. */
export function believe(state: MemberState, { member, incarnation, status }: Update): void {
  const belief = { member, incarnation, status, since: state["period"], told: 0 };
  state.beliefs.set(member, belief);
}

/** The server state that the harness needs but the reader doesn't see. */
interface ProbeState extends MemberState {
  readonly target: string;
  acknowledged: boolean;
}

/**
 * Formats a state such as "incarnation 1; n3 suspect 0". It shows incarnations because they decide which updates win.
 */
function formatState({ incarnation, beliefs }: ProbeState): string {
  const others = [...beliefs.values()].filter((belief) => belief.status !== "alive" || belief.incarnation > 0);
  return [
    `incarnation ${incarnation}`,
    ...others.map((other) => `${other.member} ${other.status} ${other.incarnation}`),
  ].join("; ");
}

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  /** Passes a message's gossip to the reader's code and returns the rest for the built-in handler. */
  const withoutGossip = <Received extends Message>(state: object, message: Received, ctx: unknown): Received => {
    const { updates = [] } = message.body as { readonly updates?: readonly Update[] };
    for (const update of updates) readerHandlers["heard"]!(state, update, ctx);
    return { ...message, body: { ...message.body, updates: [] } };
  };
  const on = Object.entries(base.on).map(([type, handler]): [string, typeof handler] => [
    type,
    (state, message, ctx) => handler(state, withoutGossip(state, message, ctx), ctx),
  ]);
  const replies = Object.entries(base.replies ?? {}).map(([name, handler]): [string, typeof handler] => [
    name,
    (state, response, data, ctx) => handler(state, withoutGossip(state, response, ctx), data, ctx),
  ]);
  return {
    ...base,
    durable: ["disk" as never],
    init: (...args) => ({ ...base.init(...args), disk: { incarnation: 0 } }),
    start(rawState, ctx) {
      const state = rawState as ProbeState;
      state.incarnation = state.disk.incarnation;
      base.start?.(state, ctx);
    },
    view: (state) => formatState(state as ProbeState),
    on: Object.fromEntries(on),
    replies: Object.fromEntries(replies),
    timers: {
      ...base.timers,
      period(rawState, data, ctx) {
        const state = rawState as ProbeState;
        const belief = state.beliefs.get(state.target);
        if (belief?.status === "alive" && !state.acknowledged) {
          const { member, incarnation, status } = belief;
          readerHandlers["silent"]!(state, { member, incarnation, status }, ctx);
          // Stop the built-in handler from suspecting it too.
          state.acknowledged = true;
        }
        base.timers!["period"]!(state, data, ctx);
      },
    },
  };
}

const formatUpdate = (update: Update | undefined): string => `"${update?.status}" (incarnation ${update?.incarnation})`;

const diagnose: InspectorFactory<NotDeadCode> =
  () =>
  ({ handler, server, before: [before, update], after: [after] }) => {
    const { member, incarnation, status } = update;
    const previous = before.beliefs.get(member);
    const current = after.beliefs.get(member);
    if (handler === "silent") {
      if (current?.status === "faulty")
        return createSafetyClue(
          `${server} marked ${member} "faulty" after one missed probe, without suspecting it first.`,
        );
      return current?.status === "alive"
        ? createLivenessClue(`${member} missed a probe, but ${server} left it marked "alive".`)
        : undefined;
    }
    if (member === server) {
      if (status === "alive" || incarnation < before.incarnation) return undefined;
      const description = `${server} was reported as ${formatUpdate(update)}`;
      if (after.incarnation <= incarnation)
        return createLivenessClue(`${description} but didn't raise its incarnation above that to refute it.`);
      if (after.disk.incarnation === after.incarnation) return undefined;
      return createLivenessClue(
        `${description} and raised its incarnation but didn't write it to disk. A restart resets it to ${after.disk.incarnation}.`,
      );
    }
    if (previous === undefined) return undefined;
    const isChanged = formatUpdate(previous) !== formatUpdate(current);
    const summary = `${server} had ${member} as ${formatUpdate(previous)} and received ${formatUpdate(update)}.`;
    const isStale =
      incarnation < previous.incarnation || (incarnation === previous.incarnation && isWorse(previous.status, status));
    if (isStale && isChanged) return createSafetyClue(`${summary} That update was stale, but your code accepted it.`);
    const isIgnored = incarnation > previous.incarnation && status === "alive" && !isChanged;
    return isIgnored ? createLivenessClue(`${summary} That update was newer, but your code ignored it.`) : undefined;
  };

/** Reports whether the last client to ask was told that server 3 is a member. */
const isServer3Listed = ({ history }: Run): boolean => JSON.stringify(history.at(-1)?.output ?? null).includes("n3");

export const notDead: Exercise = {
  id: "not-dead",
  system: "swim",
  chapter: "physics/membership-and-failure-detection",
  title: "I’m not dead",
  minutes: 40,
  question:
    "Every server keeps a membership list. One server pauses briefly and misses a probe, and the others remove it permanently even though it’s healthy. Change both handlers so that it can refute the suspicion and only servers that are really down stay removed.",
  headlines: {
    "removed-too-early": ({ isImmediate }) =>
      `{node} removes {member} ${isImmediate === true ? "at" : "only {delay} after"} the first suspicion, so {member} has no time to refute it.`,
    "endless-suspicion": "{node} has suspected {member} for {periods} rounds without either clearing or removing it.",
    "crash-missed": "{member} is down and missed a probe, but {node} still lists it.",
    "not-converged"(_, healed) {
      for (const { name, state } of healed) {
        const removed = healed.find((other) => (state as MemberState).beliefs.get(other.name)?.status === "faulty");
        if (removed) return `${removed.name} is up, but ${name} still doesn’t list it {span} after the last fault.`;
      }
      return "the servers still disagree about incarnation numbers {span} after the last fault, so they would ignore each other’s updates.";
    },
  },
  solved: "A healthy server can refute a suspicion before it’s removed, and a recovered one rejoins.",
  hints: [
    'A server that doesn’t respond may just be slow. Mark it "suspect" first. If nothing changes for three rounds, this server automatically marks it "faulty".',
    "The suspect hears the gossip too, with `update.member` equal to `ctx.self`. Just saying that it’s alive would look the same as an older update, so it raises `state.incarnation` above the one in the suspicion.",
    'An update with a higher incarnation always wins, even over "faulty". With the same incarnation, only a worse status wins. Ignore older updates.',
    "A server must not go back to a lower incarnation after a restart, because the others would ignore its updates. Write it to `state.disk.incarnation` too.",
  ],
  explanation:
    "The handbook’s solution is the rule from section 4.2 of the SWIM paper. In the paper, “faulty” is final and a recovered server needs a new name, but here a higher incarnation is enough. Ignoring other servers’ suspicions and relying on your own probes is also correct, but failures take longer to detect.",
  uses: [
    {
      name: "state.beliefs",
      description:
        'a map from each other server’s name to `{ member, incarnation, status }`. A server that stays "suspect" for three rounds automatically becomes "faulty"',
    },
    { name: "ctx.self", description: "this server’s name. `update.member` can be this server too" },
    {
      name: "believe(state, update)",
      description: "updates this server’s view of a member and piggybacks the change on the next messages",
    },
    {
      name: "isWorse(a, b)",
      description: 'compares two statuses. From best to worst, they’re "alive", "suspect", and "faulty"',
    },
    {
      name: "state.incarnation",
      description:
        "this server’s incarnation number, starting at 0. All of its messages say that it’s alive with this number",
    },
    { name: "state.disk.incarnation", description: "on disk. A restart sets `state.incarnation` to this" },
  ],
  handlers: ["silent", "heard"],
  helpers: { believe, isWorse },
  diagnose,
  install,
  testCases: [
    {
      title: "A restarted server goes back to a lower incarnation",
      scene: scene(
        { nodes: 4, calm: true, settles: 4_000, shown: [0, 1_300] },
        call(1_200, "c1 members n1"),
        pause([200, 320], "n3"),
        crash([900, 910], "n3"),
      ),
    },
    {
      title: "Stale gossip removes a server that has already refuted it",
      scene: scene(
        { nodes: 4, calm: true, shown: [0, 2_100] },
        call(2_000, "c1 members n1"),
        pause([200, 900], "n3"),
        copied([600, 900], "n2 n4 > n1", 1_300),
      ),
      describeViolation: (run) =>
        isServer3Listed(run) ? undefined : "server 3 recovered over a second ago, but server 1 removes it again.",
    },
    {
      title: "Stale gossip brings back a crashed server",
      scene: scene(
        { nodes: 4, calm: true, shown: [0, 2_100] },
        call(2_000, "c1 members n1"),
        crash([200, 3_000], "n3"),
        copied([0, 200], "n3 > n1", 1_800),
      ),
      describeViolation: (run) =>
        isServer3Listed(run) ? "server 3 crashed almost two seconds ago, but server 1 lists it again." : undefined,
    },
  ],
};
