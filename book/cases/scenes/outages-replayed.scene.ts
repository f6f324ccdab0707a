import type { ClaimScene, RolloutPicture } from "@fieldbook/lab/internal";

export const delayedCrashScene: ClaimScene<RolloutPicture> = {
  title: "A bad config rolls out in four waves",
  setup:
    "After each wave, the rollout waits {bake} min, its bake time, and checks that every site is up. Only then does the next wave start. The thin lines follow a few of each wave’s sites.",
  result: "{crashed:0}% of sites crash",
  sliders: [
    { parameter: "bake", label: "Bake time", from: 1, to: 10, step: 1 },
    { parameter: "delay", label: "The crash takes about", from: 1, to: 7, step: 1 },
  ],
  picture: {
    kind: "rollout",
    waves: [2, 18, 80, 100],
    target: "site",
    hidden: "has the config, still up",
    failed: "crashes",
    passed: "saved as last known good",
  },
  description:
    "A config steps through four waves of sites, with a health check after each. Each site crashes some minutes after it gets the config.",
  clock: { unit: "min" },
  from: 0,
  until: 16,
  captions: {
    start: "The first two sites load the config.",
    pass: "Both are still up, so **the check passes** and the next wave starts.",
    "wave-4": "The last wave starts, and nothing has crashed yet.",
    failure: "**Sites start to crash,** but all of them already have the config.",
    end: "The waves crashed in the order they were updated.",
  },
  liveCaptions: {
    pass: "Every updated site is still up, so **the check passes**.",
    failure: "**The first site crashes.**",
    fail: "The check fails, and **the rollout stops**.",
  },
  explanations: [
    {
      when: { crashed: [0, 1] },
      title: "The first check catches the crash.",
      text: "A site crashed within the {bake}-minute bake time, so the other three waves never got the config.",
    },
    {
      when: { crashed: [0, 99] },
      title: "A later check stops the rollout.",
      text: "The first wave passed its check before it crashed. Every wave that started in the meantime crashes too.",
    },
    {
      title: "Every site has the config before a check fails.",
      text: "The crash takes about {delay minute|minutes}, and the waves start {bake minute|minutes} apart. A check can’t catch a failure that hasn’t happened yet.",
    },
  ],
  watch: {
    title: "A config rolls out in waves.",
    text: "After each wave, the rollout waits {bake} min and checks that every site is up. Only then does the next, larger wave start.",
    until: 2.5,
    captions: { end: "" },
    seconds: 6,
  },
  why: {
    still: 7,
    title: "The rollout finishes before the first crash.",
    text: "All four checks pass while each site counts down to its crash. Then {crashed:0}% of sites crash, and the bad config is already marked as the last known good one.",
    label: "Bake for 1 minute",
  },
  fixes: [
    {
      side: "control",
      label: "Bake for 10 minutes",
      title: "The first wave crashes before its check.",
      text: "The check fails, so the other three waves never get the config.",
      price: "Every good config now takes 40 minutes instead of 4, and a slower crash would still get through.",
      captions: {
        failure: "The first site crashes **while the rollout is still waiting**.",
        fail: "The check fails, and the rollout stops.",
        end: "",
      },
    },
  ],
};
