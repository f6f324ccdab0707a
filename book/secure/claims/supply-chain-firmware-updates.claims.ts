import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { firstWave, frozenMirror, signingKeys } from "../scenarios/supply-chain-firmware-updates.scenario.ts";

const exposureDays = { value: 55, formula: "60 − 5 days", seeds: 30 } as const;

const freezeAttack = claim({
  id: "a-signature-does-not-say-when",
  description:
    "Devices that check signatures and reject older versions still keep a known vulnerability for 55 days while " +
    "an attacker controls their update server.",
  experiment: frozenMirror,
  parameters: { ends: 90, held: 60 },
  expect: agrees("open", { ...exposureDays, within: 0.5 }),
  label: "Metadata valid for 90 days",
  control: {
    label: "Metadata valid for 7 days",
    description: "If metadata is only valid for a week, devices reject anything older and try another server.",
    parameters: { ends: 7, held: 60 },
    expect: differs("open", { ...exposureDays, by: 50 }),
  },
  figure: { kind: "sweep", parameter: "ends", values: [1, 7, 14, 21, 30, 45, 60, 90], metrics: ["open"], runs: 30 },
  sources: ["tuf-spec"],
  breaksWhen: "Devices check several servers every time and use the newest response.",
});

const expectedLockouts = { value: 599, formula: "1,000 × (1 − 0.97³⁰)", seeds: 60 } as const;

const threeOfThree = claim({
  id: "three-signatures-are-worse-than-one",
  description:
    "If signing takes all three keys, 600 out of 1,000 companies can no longer update their devices after ten years.",
  experiment: signingKeys,
  parameters: { keys: 3, needed: 3 },
  expect: agrees("failed", { ...expectedLockouts, within: 10 }),
  label: "All three must sign",
  control: {
    label: "Any two of three",
    description: "If two of the three keys are enough, they can replace one that’s lost or stolen.",
    parameters: { keys: 3, needed: 2 },
    expect: differs("failed", { ...expectedLockouts, by: 500 }),
  },
  figure: { kind: "sweep", parameter: "needed", values: [1, 2, 3], metrics: ["failed"], runs: 10 },
  knobs: ["needed", "keys"],
  sources: ["tuf-spec"],
  leavesOut: "The rates are assumptions.",
  breaksWhen: "Keys are never lost, for example because each has a copy in another safe. But copies can be stolen too.",
});

const missRate = { value: 87.5, formula: "100 × 35/40 models", seeds: 100 } as const;

const narrowFirstWave = claim({
  id: "the-office-has-the-wrong-devices",
  description: "A first wave of 300 devices that covers only five of 40 models misses seven out of eight defects.",
  experiment: firstWave,
  parameters: { inWave: 5 },
  expect: agrees("missed", { ...missRate, within: 2 }),
  label: "Five popular models",
  control: {
    label: "Some of each model",
    description:
      "If the 300 devices include seven or eight of each of the 40 models, they catch nearly every defect of this kind.",
    parameters: { inWave: 40 },
    expect: differs("missed", { ...missRate, by: 80 }),
  },
  figure: {
    kind: "sweep",
    parameter: "inWave",
    values: [1, 5, 10, 15, 20, 25, 30, 35, 40],
    metrics: ["missed"],
    runs: 100,
  },
  sources: ["crowdstrike-2024"],
  leavesOut: "Defects that are rare, take days to show up, or only appear in certain regions or configs.",
  breaksWhen: "Defects affect every model equally. Then only the number of devices matters, and 300 is enough.",
});

export const claims: readonly Claim[] = [freezeAttack, threeOfThree, narrowFirstWave];
