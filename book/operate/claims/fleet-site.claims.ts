import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import {
  managedCloud,
  cachedLogins,
  restartingNeighbors,
  commandsVsDesiredState,
} from "../scenarios/fleet.scenario.ts";

const outageBehindGreenDashboard = claim({
  id: "devices-are-well-and-nobody-gets-in",
  description:
    "When a customer's directory is unreachable, no one can log in, even though every access point keeps reporting.",
  experiment: managedCloud,
  parameters: { remembers: false },
  expect: violated("letsIn", { seeds: 5, atLeast: 5 }),
  label: "Every login hits the directory",
  control: {
    label: "Sites cache logins",
    description: "A site admits everyone who has logged in there in the last four days.",
    parameters: { remembers: true },
    expect: holds("letsIn", { seeds: 5 }),
  },
  figure: { kind: "picture" },
  sources: ["aruba-survivability"],
  leavesOut: "People who are already logged in stay logged in.",
  breaksWhen: "The site can authenticate users itself, for example with certificates.",
});

const driftRate = { value: 64, formula: "1 − 0.95²⁰", seeds: 60 } as const;

const commandsGetLost = claim({
  id: "twenty-commands-and-most-are-wrong",
  description:
    "After twenty changes that were each sent once, 64% of devices have a wrong setting, even though only 5% are offline at any time.",
  experiment: commandsVsDesiredState,
  parameters: { changes: 20, compares: false },
  expect: agrees("wrong", { ...driftRate, within: 2 }),
  label: "Send each change once",
  control: {
    label: "Sync on reconnect",
    description: "A reconnecting device compares its config with the desired state.",
    parameters: { changes: 20, compares: true },
    expect: differs("wrong", { ...driftRate, by: 55 }),
  },
  figure: { kind: "sweep", parameter: "changes", values: [1, 5, 10, 20, 30, 40, 60], metrics: ["wrong"], runs: 60 },
  knobs: ["compares"],
  sources: ["emqx-shadow"],
  leavesOut: "Each change affects a different setting. A later change to the same setting would fix it.",
  breaksWhen: "Every change resends the full config, and different devices are offline each time.",
});

const allLockedOut = { value: 100, formula: "three days is more than 24 hours", seeds: 60 } as const;

const loginCacheExpires = claim({
  id: "remembered-until-monday",
  description:
    "A site that caches logins for 24 hours admits no one on a Monday when the login servers are unreachable.",
  experiment: cachedLogins,
  parameters: { hours: 24, days: 3 },
  expect: agrees("out", { ...allLockedOut, within: 0.1 }),
  label: "Cache for 24 hours",
  control: {
    label: "Cache for 96 hours",
    description: "A site that caches logins for four days still has Friday's.",
    parameters: { hours: 96, days: 3 },
    expect: differs("out", { ...allLockedOut, by: 95 }),
  },
  figure: { kind: "sweep", parameter: "hours", values: [8, 24, 48, 70, 72, 74, 96], metrics: ["out"], runs: 60 },
  knobs: ["days"],
  sources: ["aruba-survivability"],
  breaksWhen: "Devices log in more than once a day, or the site can verify certificates on its own.",
});

const overlapRate = { value: 17.4, formula: "1 − (50 / 55)²", seeds: 60 } as const;

const overlappingRestarts = claim({
  id: "neighbours-restart-together",
  description:
    "If access points restart at random times within an hour, 17% of rooms with two of them lose coverage for a while.",
  experiment: restartingNeighbors,
  parameters: { halves: false, minutes: 5 },
  expect: agrees("dark", { ...overlapRate, within: 1 }),
  label: "At random times",
  control: {
    label: "One half, then the other",
    description: "Neighbors are in different halves, and the second half starts after the first has finished.",
    parameters: { halves: true, minutes: 5 },
    expect: differs("dark", { ...overlapRate, by: 15 }),
  },
  figure: { kind: "sweep", parameter: "minutes", values: [1, 2, 5, 10, 15, 20], metrics: ["dark"], runs: 4 },
  sources: ["cisco-rolling-upgrade"],
  breaksWhen: "Each room has three access points, or the restarts happen at night.",
});

export const claims: readonly Claim[] = [
  outageBehindGreenDashboard,
  commandsGetLost,
  loginCacheExpires,
  overlappingRestarts,
];
