import type { Claim } from "@fieldbook/lab";
import { claim, holds, violated } from "@fieldbook/lab";
import { deviceAlerts } from "../scenarios/designing-a-service.scenario.ts";

const onTime = holds("on-time", { seeds: 5 });
const late = violated("on-time", { seeds: 5, atLeast: 5 });
const reviewed = { workers: 100, limit: true };
const shared = {
  expect: late,
  figure: { kind: "bars", metrics: ["wait"] },
  sources: ["little-1961"],
} as const;

export const claims: readonly Claim[] = [
  claim({
    ...shared,
    id: "size-workers-for-the-burst",
    experiment: deviceAlerts,
    description: "A hundred workers fall behind a burst of 30,000 alerts, but send each within two minutes.",
    parameters: { workers: 100 },
    expect: onTime,
    label: "Revised: {workers} workers",
    control: {
      label: "Draft: {workers} workers",
      description: "Sixteen workers are plenty for the average, but can't catch up in time.",
      parameters: { workers: 16 },
      expect: late,
    },
    figure: { kind: "bars", metrics: ["wait", "database"] },
    breaksWhen: "The burst is smaller, or each customer's events are combined into one alert.",
  }),
  claim({
    ...shared,
    id: "one-hanging-webhook-delays-everyone",
    experiment: deviceAlerts,
    description:
      "When one customer hangs for half an hour, its retries fill a hundred workers and make other customers' alerts late.",
    parameters: { incident: "hang", workers: 100 },
    label: "No limit",
    control: {
      label: "Ten workers per customer",
      description: "The hanging customer holds only ten workers, and everyone else's alerts are on time.",
      parameters: { incident: "hang", ...reviewed },
      expect: onTime,
    },
    breaksWhen: "The customer recovers before its retries fill the workers.",
  }),
  claim({
    ...shared,
    id: "a-design-has-to-pass-both-incidents",
    experiment: deviceAlerts,
    description: "If one customer can hold all hundred workers, alerts are late when that customer hangs.",
    parameters: { ...reviewed, perCustomer: 100, incident: "hang" },
    label: "One customer hangs",
    control: {
      label: "A city loses power",
      description: "The same design sends a burst on time, so testing only the burst would miss the flaw.",
      parameters: { ...reviewed, perCustomer: 100, incident: "burst" },
      expect: onTime,
    },
    breaksWhen: "The limit leaves enough workers for everyone else.",
  }),
  claim({
    ...shared,
    id: "slower-writes-break-the-design",
    experiment: deviceAlerts,
    description: "If a database write takes 5 ms, the reviewed design can't send the burst within two minutes.",
    parameters: { ...reviewed, writeMs: 5 },
    label: "Slower writes",
    control: {
      label: "As estimated",
      description: "With the estimated 2 ms, every alert is on time.",
      parameters: { ...reviewed, writeMs: 2 },
      expect: onTime,
    },
    breaksWhen: "The database runs more writes at once, or the workers batch them.",
  }),
  claim({
    ...shared,
    id: "a-customer-limit-slows-its-own-burst",
    experiment: deviceAlerts,
    description: "If a third of the burst goes to one customer, its limit of ten workers makes alerts late.",
    parameters: { ...reviewed, share: 33 },
    label: "A larger customer",
    control: {
      label: "As estimated",
      description: "With the estimated tenth, every alert is on time.",
      parameters: { ...reviewed, share: 10 },
      expect: onTime,
    },
    breaksWhen: "That customer has a higher limit, and its server can keep up.",
  }),
];
