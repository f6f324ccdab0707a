import type { Credential, Incident, Rollout, Zone, ZoneLink } from "../graph/declaration.ts";
import { listOf, pairOf } from "./collections.ts";
import { object, optional, required, withDefault } from "./fields.ts";
import { kinds } from "./kinds.ts";
import { count, duration, referenceTo, number, fraction, text, boolean, keyword } from "./quantities.ts";
import { distribution } from "./read-distribution.ts";
import { fieldText, when } from "./read-population.ts";
import type { ParseContext } from "./parse-context.ts";

export const zone = object<Zone>({
  name: "a zone",
  fields: { region: optional(text(60), "The region that it belongs to.", "none") },
  shorthand: "region",
});

export const zoneLink = object<ZoneLink>({
  name: "a link",
  fields: {
    from: required(referenceTo("zone"), "The zone at one end."),
    to: required(referenceTo("zone"), "The zone at the other end."),
    latency: required(distribution, "Network latency, one way."),
  },
});

export const credential = object<Credential>({
  name: "a credential",
  fields: {
    lifetime: required(duration(1), "Time from issuance to expiration."),
    renewAt: required(fraction("above 0"), "The fraction of the lifetime after which renewal is due."),
    jitter: optional(fraction(), "The maximum random delay of a renewal, as a fraction of the lifetime.", "0%"),
    retryAfter: required(duration(1), "Time before a failed renewal is retried."),
    issuer: optional(
      referenceTo("service"),
      "The service that issues it.",
      "renewal succeeds unless an incident stops it",
    ),
    issued: optional(
      keyword(["spread", "together"]),
      "Initial credential ages: spread over the lifetime, or all new.",
      "spread",
    ),
  },
});

const commonFields = {
  at: required(duration(), "When it starts."),
  until: required(duration(), "When it ends; `for` with a duration can be used instead."),
  description: {
    ...optional(text(200), "Its label in the event list.", "generated from its kind"),
    formerKey: "says",
  },
} as const;

const serviceField = required(referenceTo("service"), "The service.");
const instanceFields = {
  instances: optional(count(1, 100_000), "Number of affected instances.", "all"),
  instance: optional(count(1, 100_000), "A single affected instance, numbered from 1.", "see `instances`"),
} as const;

export const incidentKinds = kinds<Incident>({
  name: "an incident",
  variants: {
    slow: {
      description: "Processing takes longer.",
      fields: {
        ...commonFields,
        service: serviceField,
        factor: required(number(0.001, 1_000_000), "The slowdown multiplier."),
        ...instanceFields,
        when,
      },
      main: "service",
      example: "{ slow: database, factor: 5, at: 2 min, for: 30 s }",
    },
    speed: {
      description: "All instances work faster or slower, including on requests in progress.",
      fields: {
        ...commonFields,
        service: serviceField,
        factor: required(number(0, 1_000_000), "Speed compared with normal; 0 pauses the service."),
      },
      main: "service",
      example: "{ speed: database, factor: 0, at: 2 min, for: 5 s }",
    },
    down: {
      description: "Instances go down and lose their requests in progress.",
      fields: { ...commonFields, service: serviceField, ...instanceFields },
      main: "service",
      example: "{ down: database, at: 2 min, for: 30 s }",
    },
    "zone-down": {
      description: "All instances in a zone go down.",
      fields: { ...commonFields, zone: required(referenceTo("zone"), "The zone.") },
      main: "zone",
      example: "{ zone-down: eu-a, at: 2 min, for: 5 min }",
    },
    errors: {
      description: "A percentage of requests fail.",
      fields: {
        ...commonFields,
        service: serviceField,
        share: required(fraction(), "The error rate."),
        ...instanceFields,
        when,
      },
      main: "service",
      example: "{ errors: database, share: 20%, at: 2 min, for: 30 s }",
    },
    traffic: {
      description: "A source sends more or fewer requests.",
      fields: {
        ...commonFields,
        source: required(referenceTo("source"), "The source."),
        factor: required(number(0, 1_000_000), "The traffic multiplier."),
        when,
      },
      main: "source",
      example: "{ traffic: shoppers, factor: 3, at: 2 min, for: 30 s }",
    },
    partition: {
      description: "Calls between two services or zones are lost, in both directions.",
      fields: {
        ...commonFields,
        between: required(pairOf(referenceTo("service", "zone", "source")), "The two sides."),
      },
      main: "between",
      example: "{ partition: [shop, database], at: 2 min, for: 30 s }",
    },
    latency: {
      description: "Messages to and from a service take longer.",
      fields: { ...commonFields, service: serviceField, added: required(distribution, "Added latency, one way.") },
      main: "service",
      example: "{ latency: database, added: 50 ms, at: 2 min, for: 30 s }",
    },
    "cache-flush": {
      description: "The caches in front of a service are flushed.",
      fields: { ...commonFields, service: serviceField },
      main: "service",
      example: "{ cache-flush: database, at: 2 min }",
    },
    "no-retries": {
      description: "Callers of a service don't retry.",
      fields: { ...commonFields, service: serviceField },
      main: "service",
      example: "{ no-retries: database, at: 2 min, for: 5 min }",
    },
    "add-instances": {
      description: "A service has more instances than declared.",
      fields: {
        ...commonFields,
        service: serviceField,
        instances: required(count(1, 10_000), "Number of extra instances."),
      },
      main: "service",
      example: "{ add-instances: shop, instances: 3, at: 2 min, for: 10 min }",
    },
    "queue-bound": {
      description: "Each instance's queue has a different limit.",
      fields: {
        ...commonFields,
        service: serviceField,
        bound: required(count(0, 100_000_000), "Maximum queue length; further requests are rejected."),
      },
      main: "service",
      example: "{ queue-bound: shop, bound: 20, at: 2 min, for: 10 min }",
    },
    "turn-away": {
      description: "A source's requests are shed before they're sent, and count as failed.",
      fields: {
        ...commonFields,
        source: required(referenceTo("source"), "The source."),
        share: required(fraction("above 0"), "The percentage to shed."),
        when,
      },
      main: "source",
      example: "{ turn-away: shoppers, share: 75%, at: 2 min, for: 5 min }",
    },
    "set-field": {
      description:
        "Clients get another value for a field, as in a client rollout. They get the old one back when it ends.",
      fields: {
        ...commonFields,
        source: required(referenceTo("source"), "The source."),
        field: required(fieldText, "A field of its population."),
        value: required(fieldText, "The new value."),
        share: optional(fraction(), "Percentage of the matching clients that get it.", "100%"),
        when,
      },
      main: "field",
      example: "{ set-field: app, value: v2, source: shoppers, share: 10%, at: 2 min, for: 1 h }",
    },
    "issuer-down": {
      description: "A credential can't be renewed.",
      fields: { ...commonFields, credential: required(referenceTo("credential"), "The credential.") },
      main: "credential",
      example: "{ issuer-down: token, at: 2 min, for: 10 min }",
    },
  },
});

const defect = object<NonNullable<Rollout["defect"]>>({
  name: "a defect",
  fields: {
    errorShare: optional(fraction(), "Percentage of requests that fail.", "0%"),
    slowdown: optional(number(0.001, 1_000_000), "The slowdown multiplier for its work.", "1"),
    after: optional(duration(), "Time after the update until an instance shows the defect.", "immediately"),
  },
});

const gate = object<NonNullable<Rollout["gate"]>>({
  name: "a gate",
  fields: {
    errorShare: required(fraction(), "Halts the rollout if the error rate of updated instances is above this."),
    minimum: required(count(1), "Minimum number of requests before it decides."),
    rollBack: withDefault(boolean, "Whether it rolls back to the old version.", true, "true"),
  },
});

export function checkWaves({ waves }: Pick<Rollout, "waves">, path: string, context: ParseContext): void {
  waves.forEach((wave, index) => {
    const last = waves[index - 1] ?? 0;
    if (wave > last) return;
    const message = `${wave} doesn't come after ${last}; values must be ascending.`;
    context.rejectAt(`${path}.waves[${index}]`, message, "Sort them and remove duplicates.");
  });
  if (waves.at(-1) === 1) return;
  const message = `The last wave must reach all instances; got ${waves.at(-1)}.`;
  context.rejectAt(`${path}.waves[${waves.length - 1}]`, message, "Add a wave of 100%.");
}

export const rollout = object<Rollout>({
  name: "a rollout",
  check: checkWaves,
  fields: {
    service: required(referenceTo("service"), "The service."),
    what: required(
      keyword(["version", "configuration"]),
      "A version, or a config change, which doesn't need a restart.",
    ),
    at: required(duration(), "When the first wave starts."),
    waves: required(
      listOf(fraction("above 0")),
      "Percentage of instances updated after each wave. The last must be 100%.",
    ),
    bake: required(duration(), "Bake time after each wave."),
    restart: optional(duration(), "How long an instance is down for its restart.", "0"),
    defect: optional(defect, "The bug in the new version.", "nothing"),
    gate: optional(gate, "The gate that can halt the rollout.", "no gate"),
    dataChangesAt: optional(
      duration(),
      "When the shared data format changes. Requests fail on new instances before then, and on old ones afterward.",
      "both versions read both formats",
    ),
  },
});
