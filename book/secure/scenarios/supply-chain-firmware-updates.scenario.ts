import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

/** An attacker controls the update server and hides new releases from devices. */
export const frozenMirror: AnyExperiment = smallModel({
  id: "held-mirror",
  title: "A freeze attack on updates",
  summary:
    "An attacker controls a download server for 60 days and keeps serving the first day’s validly signed " +
    "metadata. At noon on day 5, the vendor fixes a vulnerability. A thousand devices check for updates once a " +
    "day and never install an older version.",
  leavesOut: "Devices know the correct date. The vendor doesn’t notice that no one is downloading the new version.",
  parameters: {
    ends: integer(
      "metadata validity",
      { unit: "days", min: 1, max: 365, default: 90 },
      "After this, devices reject the metadata and try another server.",
    ),
    held: integer(
      "attack duration",
      { unit: "days", min: 6, max: 90, default: 60 },
      "How long it takes the server’s owner to notice.",
    ),
  },
  metrics: { open: { label: "days with a known vulnerability", unit: "", digits: 0 } },
  chart: { metric: "open", parameter: "ends", at: [1, 7, 14, 21, 30, 45, 60] },
  measure({ ends: validityDays, held: attackDays }, seed) {
    const random = keyedRandom(seed);
    const devices = 1_000;
    const fixedOn = 5.5;
    let exposedDays = 0;
    for (let device = 0; device < devices; device += 1) {
      const availableFrom = Math.max(fixedOn, Math.min(attackDays, validityDays));
      // Each device checks at the same time every day.
      const timeOfDay = random.unit(1, device);
      exposedDays += Math.ceil(availableFrom - timeOfDay) + timeOfDay - fixedOn;
    }
    return { open: exposedDays / devices };
  },
});

/** Several people each hold a key, and a threshold of them have to sign. */
export const signingKeys: AnyExperiment = smallModel({
  id: "signing-keys",
  title: "Signature thresholds",
  summary:
    "A thousand companies sign firmware for ten years. Each year, a key has a 2% chance of being stolen and a " +
    "3% chance of being lost. All keys are rotated once a year, if enough are left to sign the change.",
  leavesOut: "Keys are stolen and lost independently. Three keys in one safe count as one.",
  parameters: {
    keys: integer("keys", { min: 1, max: 9, default: 3 }, "Each is held by a different person."),
    needed: integer("required signatures", { min: 1, max: 9, default: 3 }, "Can’t exceed the number of keys."),
  },
  metrics: {
    failed: { label: "companies that lose control, out of 1,000", unit: "", digits: 0 },
    stolen: { label: "an attacker can sign", unit: "", digits: 0 },
    stuck: { label: "no one can sign", unit: "", digits: 0 },
  },
  chart: { metric: "failed", parameter: "needed", at: [1, 2, 3] },
  measure({ keys, needed }, seed) {
    const random = keyedRandom(seed);
    const threshold = Math.min(keys, needed);
    let stolen = 0;
    let stuck = 0;
    for (let company = 0; company < 1_000; company += 1) {
      for (let year = 0; year < 10; year += 1) {
        let copied = 0;
        let remaining = 0;
        for (let key = 0; key < keys; key += 1) {
          if (random.unit(1, company, year, key) < 0.02) copied += 1;
          if (random.unit(2, company, year, key) >= 0.03) remaining += 1;
        }
        if (copied >= threshold) stolen += 1;
        else if (remaining < threshold) stuck += 1;
        else continue;
        break;
      }
    }
    return { failed: stolen + stuck, stolen, stuck };
  },
});

const models = 40;

/** New firmware with a defect in one model goes to a first wave of devices. */
export const firstWave: AnyExperiment = smallModel({
  id: "first-ring",
  title: "Choosing the first wave",
  summary:
    "Firmware for 40 models goes to 300 devices first. There are a hundred bad releases, each affecting half " +
    "the devices of one model. The first wave has the same number of devices from each selected model.",
  leavesOut: "Every defect shows up immediately, and every model is equally likely to have one.",
  parameters: {
    inWave: integer("models in the first wave", { min: 1, max: models, default: 5 }, "The wave has 300 devices."),
  },
  metrics: { missed: { label: "defects missed by the first wave, out of 100", unit: "", digits: 0 } },
  chart: { metric: "missed", parameter: "inWave", at: [1, 5, 10, 20, 30, 40] },
  measure({ inWave: waveModels }, seed) {
    const random = keyedRandom(seed);
    let missed = 0;
    for (let release = 0; release < 100; release += 1) {
      const faultyModel = random.below(models, 1, release);
      let isDetected = false;
      const end = faultyModel < waveModels ? 300 : 0;
      for (let device = faultyModel; device < end; device += waveModels)
        isDetected ||= random.unit(2, release, device) < 0.5;
      if (!isDetected) missed += 1;
    }
    return { missed };
  },
});
