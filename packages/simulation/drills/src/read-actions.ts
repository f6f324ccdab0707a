import type { Microseconds } from "@fieldbook/kernel";
import type { Action, Rollout } from "@fieldbook/load";
import type { AnyVariant, Reader } from "@fieldbook/load/declare";
import { forever } from "./clock.ts";
import {
  checkWaves,
  duration,
  incidentKinds,
  createKindsReader,
  referenceTo,
  optional,
  required,
  rollout,
  withDefault,
  suggest,
  keyword,
} from "@fieldbook/load/declare";

/** The names of the faults and rollouts that an action can end. */
export interface FaultNames {
  readonly incidents: readonly string[];
  readonly rollouts: readonly string[];
}

/** An action as written in a file, with times relative to when it's taken. */
interface ActionFile {
  readonly kind: string;
  readonly after: Microseconds;
  readonly for?: Microseconds;
}

const after = withDefault(duration(), "Delay after the player takes the action.", 0, "immediately");
const lengthField = optional(duration(1), "How long it lasts.", "until the end");

/** Parses a name into its index in `names`. */
export const nameIndex = (kind: string, names: readonly string[]): Reader<number> => ({
  expects: `the name of a ${kind}`,
  read(node, path, context) {
    const name = node.kind === "scalar" ? node.text : "";
    const index = names.indexOf(name);
    if (index >= 0) return index;
    return context.reject(node.at, path, `There's no ${kind} named "${name}".`, suggest(name, names));
  },
});

/** Incident kinds that are fixed before a drill starts, each with an alternative. */
const fixedKinds: Readonly<Record<string, string>> = {
  traffic: "Use turn-away with a share.",
  speed: "Use slow or add-instances.",
};

/** The service graph's incident kinds, with times relative to the action. */
const incidentVariants = Object.entries(incidentKinds.variants)
  .filter(([kind]) => !Object.hasOwn(fixedKinds, kind))
  .map(([kind, { fields, example, ...variant }]): readonly [string, AnyVariant] => {
    const { at: _, until: __, ...otherFields } = fields;
    return [
      kind,
      { ...variant, fields: { after, for: lengthField, ...otherFields }, example: example.replace("at: ", "after: ") },
    ];
  });

function buildVariants({ incidents, rollouts }: FaultNames): Readonly<Record<string, AnyVariant>> {
  const { at: _, ...rolloutFields } = rollout.fields;
  return {
    end: {
      description: "Ends a fault.",
      fields: { after, fault: required(nameIndex("fault", incidents), "The fault's name.") },
      main: "fault",
      example: `{ end: ${incidents[0] ?? "NAME"}, after: 2 min }`,
    },
    "roll-back": {
      description: "Rolls back a release.",
      fields: { after, release: required(nameIndex("release", rollouts), "The release's name.") },
      main: "release",
      example: `{ roll-back: ${rollouts[0] ?? "NAME"} }`,
    },
    rollout: {
      description: "Rolls out another version.",
      fields: { after, ...rolloutFields },
      main: "service",
      example: "{ rollout: shop, what: version, waves: [50 %, 100 %], bake: 1 min }",
    },
    "scale-on": {
      description: "Changes the metric that a service's autoscaler tracks.",
      fields: {
        after,
        service: required(referenceTo("service"), "A service that has autoscaling."),
        metric: required(keyword(["workers", "cpu"]), "The utilization to track."),
      },
      main: "service",
      example: "{ scale-on: web, metric: workers }",
    },
    ...Object.fromEntries(incidentVariants),
  };
}

/** Returns the reader for one effect of an action: starting or ending an incident or rollout. */
export function createActionReader(names: FaultNames): Reader<Action> {
  const kinds = createKindsReader<ActionFile>({
    name: "an action",
    variants: buildVariants(names),
    check(parsed, path, context) {
      if (parsed.kind === "rollout") checkWaves(parsed as unknown as Rollout, path, context);
    },
  });
  return {
    expects: "an action such as { no-retries: orders, after: 30 s }",
    takesMap: true,
    read(node, path, context) {
      const entries = node.kind === "map" ? node.entries : [];
      const absolute = entries.find(({ key }) => key === "at" || key === "until");
      if (absolute !== undefined) {
        const hint = "Use after and for, which are relative to the action.";
        return context.reject(absolute.keyAt, path, `An action can't have the key "${absolute.key}".`, hint);
      }
      const kind = entries.find(({ key }) => Object.hasOwn(fixedKinds, key));
      if (kind !== undefined) {
        return context.reject(kind.keyAt, path, `An action can't change ${kind.key}.`, fixedKinds[kind.key]!);
      }
      const parsed = kinds.read(node, path, context);
      return parsed === undefined ? undefined : toAction(parsed);
    },
  };
}

/** Converts a parsed action to the simulator's format. */
function toAction({ after: at, for: length, ...parsed }: ActionFile): Action {
  const { kind, fault, release, ...rest } = parsed as typeof parsed & {
    readonly fault?: number;
    readonly release?: number;
  };
  if (kind === "end") return { kind: "end-incident", incident: fault!, at };
  if (kind === "roll-back") return { kind, rollout: release!, at };
  if (kind === "rollout" || kind === "scale-on") return { kind, ...rest, at } as Action;
  const isInstant = kind === "cache-flush";
  return { kind, ...rest, at, until: length === undefined ? (isInstant ? at : forever) : at + length } as Action;
}
