import type { Arrivals, KeySpace, Source } from "../graph/declaration.ts";
import { listOf } from "./collections.ts";
import { object, optional, required, withDefault } from "./fields.ts";
import { checkSumsToOne } from "./cross-field-checks.ts";
import { kinds } from "./kinds.ts";
import { count, duration, referenceTo, number, rate, fraction, boolean } from "./quantities.ts";
import { call } from "./read-call.ts";
import { distribution } from "./read-distribution.ts";
import { cohort } from "./read-population.ts";

export const arrivals = kinds<Arrivals>({
  name: "an arrival process",
  check(value, path, context) {
    if (value.kind === "bursts" && value.length > value.period) {
      context.rejectAt(`${path}.length`, "A burst is longer than its period.", "Shorten it.");
    }
    if (value.kind === "job" && value.reconnects === true && value.together < value.requests) {
      const message = "A job that reconnects needs one client per request.";
      context.rejectAt(`${path}.together`, message, `Use ${value.requests}.`);
    }
    if (value.kind !== "trace") return;
    const outOfOrder = value.times.findIndex((time, index) => index > 0 && time < value.times[index - 1]!);
    if (outOfOrder < 0) return;
    context.rejectAt(`${path}.times[${outOfOrder}]`, "Times must be in ascending order.", "Put them in order.");
  },
  variants: {
    poisson: {
      description: "Many independent clients: random arrivals at a constant rate.",
      fields: { rate: required(rate(), "The mean rate.") },
      main: "rate",
      shortForms: ["poisson <rate>"],
      example: "poisson 40/s",
    },
    constant: {
      description: "At regular intervals.",
      fields: { rate: required(rate(), "The rate.") },
      main: "rate",
      shortForms: ["constant <rate>"],
      example: "constant 40/s",
    },
    bursts: {
      description: "Poisson, with a different rate at the start of each period.",
      fields: {
        rate: required(rate(true), "The rate between bursts."),
        burstRate: required(rate(), "The rate during a burst."),
        period: required(duration(1), "Time from the start of one burst to the start of the next."),
        length: required(duration(1), "How long a burst lasts; at most the period."),
      },
      shortForms: ["bursts <rate> and <burstRate> for <length> every <period>"],
      example: "bursts 40/s and 200/s for 10 s every 2 min",
    },
    daily: {
      description: "Poisson, with a rate that rises and falls like a cosine.",
      fields: {
        mean: required(rate(), "The mean rate over a period."),
        swing: required(fraction(), "How far the rate goes above and below the mean."),
        period: withDefault(duration(1), "The length of a day.", 86_400_000_000, "24 h"),
        peakAt: withDefault(duration(), "When the rate is highest.", 43_200_000_000, "12 h"),
      },
      shortForms: ["daily <mean> swing <swing>"],
      example: "daily 40/s swing 60%",
    },
    closed: {
      description: "A fixed number of users, who each wait for a response, think, and send the next request.",
      fields: {
        users: required(count(1), "Number of users."),
        think: required(distribution, "Time from a response to the next request."),
      },
      shortForms: ["closed <users> users thinking <think>"],
      example: "closed 50 users thinking exponential 1 s",
    },
    job: {
      description: "Background work, such as moving data: a fixed number of requests.",
      fields: {
        requests: required(count(1, 100_000_000), "Number of requests."),
        together: required(count(1), "Maximum number of requests in progress."),
        startsAt: required(duration(), "When it starts."),
        reconnects: optional(boolean, "Whether a client reconnects if its instance stops.", "false"),
      },
      shortForms: ["job of <requests> requests with <together> at a time from <startsAt>"],
      example: "job of 6000 requests with 2 at a time from 1 min",
    },
    trace: {
      description: "At given times, such as those from a log.",
      fields: { times: required(listOf(duration(), 0), "From the start of the run, ascending.") },
      main: "times",
      example: "{ trace: [0 s, 1.2 s, 1.3 s] }",
    },
  },
});

const keySpace = object<KeySpace>({
  name: "a set of keys",
  fields: {
    count: required(count(1, 100_000_000), "Number of keys."),
    skew: withDefault(
      number(0, 10),
      "The exponent of Zipf's law: 0 makes all keys equally likely, 1 is common.",
      0,
      "0",
    ),
  },
  shorthand: "count",
});

const unusualTenant = object<NonNullable<Source["unusualTenants"]>[number]>({
  name: "an unusual tenant",
  fields: {
    tenant: required(count(0), "Its index, starting at 0."),
    weight: optional(number(0.001, 1_000_000), "The service time multiplier for its requests.", "1"),
    poison: optional(boolean, "Whether its requests crash the instance that serves them.", "false"),
  },
});

const priority = object<NonNullable<Source["priorities"]>[number]>({
  name: "a priority",
  fields: {
    priority: required(count(0, 100), "0 is served first."),
    share: required(fraction(), "Percentage of requests with this priority. The percentages must add up to 100%."),
  },
});

export const source = object<Source>({
  name: "a source",
  check(value, path, context) {
    const { tenants = 1, unusualTenants = [], priorities } = value;
    unusualTenants.forEach(({ tenant }, index) => {
      if (tenant < tenants) return;
      const message = `There are ${tenants} tenants, numbered from 0; got ${tenant}.`;
      const hint = `Use a smaller number, or raise ${path}.tenants.`;
      context.rejectAt(`${path}.unusualTenants[${index}].tenant`, message, hint);
    });
    if (priorities === undefined) return;
    checkSumsToOne(
      context,
      `${path}.priorities`,
      priorities.map(({ share }) => share),
    );
  },
  fields: {
    arrivals: required(arrivals, "How requests arrive."),
    calls: required(call, "What each request calls, as a service name or a call."),
    deadline: optional(
      duration(1),
      "How long a response is useful. The deadline propagates to downstream calls.",
      "none",
    ),
    keys: optional(keySpace, "The request keys, for caches and consistent hashing.", "none"),
    tenants: optional(count(1, 10_000_000), "Number of tenants; all are equally likely.", "1"),
    unusualTenants: optional(listOf(unusualTenant, 0), "Tenants with unusual requests.", "none"),
    priorities: optional(listOf(priority), "The mix of request priorities.", "all equal"),
    zone: optional(referenceTo("zone"), "The clients' zone. They use instances in that zone.", "anywhere"),
    population: optional(listOf(cohort), "The clients whose fields its requests carry.", "no fields"),
  },
});
