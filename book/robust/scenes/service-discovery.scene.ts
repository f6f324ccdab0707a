import type { ClaimScene, RolloutPicture } from "@fieldbook/lab/internal";

export const dnsCacheScene: ClaimScene<RolloutPicture> = {
  title: "A change breaks DNS, one wave at a time",
  setup:
    "A gate checks each wave before the next one starts. Each cluster keeps using its cached addresses for a while. The thin lines follow a few of each wave’s clusters.",
  result: "The bad change reaches {broken:0} of 100 clusters",
  sliders: [
    { parameter: "bake", label: "Bake time", from: 1, to: 30, step: 1 },
    { parameter: "stale", label: "Caches last", from: 0, to: 30, step: 1 },
  ],
  picture: {
    kind: "rollout",
    waves: [1, 9, 40, 50],
    target: "cluster",
    hidden: "running on its cache",
    failed: "fails",
    passed: "rollout complete",
  },
  description:
    "A change steps through four waves of clusters, with a gate after each. Each cluster fails when its cache expires.",
  clock: { unit: "min" },
  from: 0,
  until: 60,
  captions: {
    start: "The change breaks the first cluster’s DNS server.",
    pass: "Requests still succeed on cached addresses, so **the gate passes**.",
    "wave-4": "The last wave starts. No request has failed yet.",
    failure: "**Caches start to expire,** but there’s nothing left to stop.",
    end: "Each wave failed when its caches ran out.",
  },
  liveCaptions: {
    start: "The change breaks the first cluster’s DNS server.",
    pass: "**The gate passes.**",
    failure: "**The first cluster starts failing.**",
    fail: "The gate **stops the rollout**.",
  },
  explanations: [
    {
      when: { probe: true },
      title: "The direct query stops the rollout at the first gate.",
      text: "It bypasses the cache, so it doesn’t matter how long the caches last.",
    },
    {
      when: { broken: [0, 1] },
      title: "The first gate sees the errors.",
      text: "The first cluster has no cached addresses left by the end of the {bake}-minute bake time, so the damage shows before the next wave starts.",
    },
    {
      when: { broken: [0, 99] },
      title: "A later gate stops the rollout.",
      text: "The first cluster passed its gate on cached addresses. Every wave that started before its cache expired is broken too.",
    },
    {
      title: "The caches hide the damage until it’s everywhere.",
      text: "The waves start {bake minute|minutes} apart, and caches last about {stale minute|minutes}. The last wave is out before any gate sees an error.",
    },
  ],
  watch: {
    title: "A gate stops a bad change at the first wave.",
    text: "This change breaks DNS. With no cache, the first cluster fails right away, and the gate sees the errors.",
    parameters: { stale: 0 },
    until: 10,
    seconds: 5,
    captions: { failure: "", fail: "The gate sees failing requests and **stops the rollout**.", end: "" },
  },
  why: {
    still: 27,
    title: "The caches hide the damage from the gate.",
    text: "A broken cluster looks healthy until its cache expires. By then, the change has reached {broken:0} of 100 clusters.",
    label: "Gate on request errors",
  },
  fixes: [
    {
      side: "control",
      label: "Query DNS directly",
      title: "The gate looks behind the cache.",
      text: "A direct query fails at the first gate, while requests are still succeeding.",
      price: "You need a separate probe for every dependency that a cache can hide.",
      captions: {
        fail: "The direct query fails, and **the rollout stops**.",
        failure: "Unless you roll back, that one cluster fails when its cache expires.",
        end: "",
      },
    },
    {
      parameters: { bake: 25 },
      label: "Bake for 25 minutes",
      title: "The gate outwaits the cache.",
      text: "The first cluster’s cache expires before its gate, so the gate sees real errors.",
      price: "Every rollout takes 100 minutes instead of 20, and the first cluster’s users see errors.",
      captions: {
        failure: "The first cache expires while the rollout is still waiting.",
        fail: "The gate sees the errors and **stops the rollout**.",
        end: "",
      },
    },
  ],
};
