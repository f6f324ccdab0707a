/**
 * A known protocol bug, defined in one place: its description, where it was seen, the buggy node, a run that shows its
 * impact, and its lesson card. The functions below extract the parts that the engine and the lessons need.
 */
import { defineSystem } from "@fieldbook/engine";
import type { Body, Mutant, NodeDefinition, Scene, System, SystemDefinition } from "@fieldbook/engine";
import type { LessonBug } from "../lesson.ts";

type Handlers = "on" | "replies" | "timers" | "disk" | "operator";

/** Overrides for a node. Handler groups only list the handlers that differ. */
type Changes<Node> = Partial<Omit<Node, Handlers>> & {
  readonly [Part in Handlers & keyof Node]?: Partial<Node[Part]>;
};

export interface KnownBug<State extends object, Requests extends Body, Replies extends Body, Config> {
  /** Kebab-case: "vote-not-durable". */
  readonly id: string;
  /** The bug, in one sentence. */
  readonly description: string;
  /** Where this bug has occurred. */
  readonly seen: string;
  /** A link to a real report. Only cite sources you've read. */
  readonly report?: { readonly description: string; readonly url: string };
  /** Misconfigured parameters, such as a quorum that's too small. */
  readonly config?: Partial<Config>;
  /** Returns the parts of the correct node that the mutant replaces. */
  readonly overrides?: (
    correct: Required<NodeDefinition<State, Requests, Replies, Config>>,
  ) => Changes<NodeDefinition<State, Requests, Replies, Config>>;
  /** A run in which the bug causes a violation. Shrinking starts from it, and the lesson shows it. */
  readonly shows?: Scene;
  /** The lesson card for that run. Omit it to leave the bug out of the lesson. */
  readonly card?: Pick<LessonBug, "property" | "title" | "impact" | "description">;
}

/** A system before its mutants are added. */
export type CorrectSystem<State extends object, Requests extends Body, Replies extends Body, Config> = Omit<
  SystemDefinition<State, Requests, Replies, Config>,
  "mutants" | "counterexamples"
>;

/** Defines a system together with its mutants. */
export const withBugs = <State extends object, Requests extends Body, Replies extends Body, Config>(
  correct: CorrectSystem<State, Requests, Replies, Config>,
  bugs: readonly KnownBug<State, Requests, Replies, Config>[],
): System =>
  defineSystem<State, Requests, Replies, Config>({
    ...correct,
    mutants: toMutants(bugs),
    counterexamples: Object.fromEntries(bugs.flatMap(({ id, shows }) => (shows === undefined ? [] : [[id, shows]]))),
  });

/** Converts bug definitions to engine mutants. */
const toMutants = <State extends object, Requests extends Body, Replies extends Body, Config>(
  bugs: readonly KnownBug<State, Requests, Replies, Config>[],
): readonly Mutant<State, Requests, Replies, Config>[] =>
  bugs.map(({ id, description, seen, config, overrides }) => ({
    id,
    description,
    seen,
    ...(config && { config }),
    ...(overrides && { node: (node) => injectBug(node, overrides) }),
  }));

/** Returns the node with a bug's overrides applied. */
export function injectBug<State extends object, Requests extends Body, Replies extends Body, Config>(
  node: NodeDefinition<State, Requests, Replies, Config>,
  overrides: NonNullable<KnownBug<State, Requests, Replies, Config>["overrides"]>,
): NodeDefinition<State, Requests, Replies, Config> {
  // A bug only overrides parts that exist.
  const changes = overrides(node as Required<typeof node>);
  const { on, replies, timers, disk, operator } = changes;
  return {
    ...node,
    ...changes,
    on: { ...node.on, ...on },
    ...(replies && { replies: { ...node.replies, ...replies } }),
    ...(timers && { timers: { ...node.timers, ...timers } }),
    ...(disk && { disk: { ...node.disk, ...disk } }),
    ...(operator && { operator: { ...node.operator, ...operator } }),
  } as typeof node;
}

/** Returns the lesson cards for the bugs that have one. */
export const toLessonCards = <State extends object, Requests extends Body, Replies extends Body, Config>(
  bugs: readonly KnownBug<State, Requests, Replies, Config>[],
): readonly LessonBug[] =>
  bugs.flatMap(({ id, report, shows, card }) =>
    card === undefined || shows === undefined
      ? []
      : [{ mutant: id, ...card, ...(report && { seen: report }), scene: shows }],
  );
