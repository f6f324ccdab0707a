import type { ClaimScene, GridPicture } from "@fieldbook/lab/internal";

export const wavesScene: ClaimScene<GridPicture> = {
  title: "A release goes out in three waves",
  setup: "One instance gets the new version, then four more, then the rest. The waves start two minutes apart.",
  result: "#total requests fail",
  sliders: [
    { parameter: "failing", label: "New version's error rate", from: 5, to: 50, step: 5 },
    { parameter: "noticed", label: "Engineers notice after", from: 1, to: 9, step: 1 },
  ],
  picture: {
    kind: "grid",
    heading: "20 instances. Numbers are failed requests.",
    groups: [
      { label: "Wave 1", size: 1 },
      { label: "Wave 2", size: 4 },
      { label: "Wave 3", size: 15 },
    ],
    states: {
      old: { tone: "idle", label: "on the old version" },
      new: { tone: "ok", label: "new and healthy" },
      failing: { tone: "bad", label: "new and failing" },
    },
    trail: "groups",
    trailLabel: "Each wave over time",
    contrast: ["Errors start **within seconds**.", "Engineers notice after **{noticed} min**."],
  },
  description: "Twenty instances in three rollout waves, above a timeline of each wave’s version and errors.",
  clock: { unit: "s", show: "min", zero: 60 },
  stopsAt: "noticed",
  from: 60,
  until: 600,
  captions: {
    start: "The new version goes to one instance.",
    failure: "That instance starts failing {failing}% of its requests.",
    "wave-2": "Nothing checks the errors, so **the next wave starts anyway**.",
    "wave-3": "Now every instance has the bad version.",
    end: "Engineers notice after #total requests have failed.",
  },
  liveCaptions: {
    start: "The new version goes to one instance.",
    failure: "**The first request fails.**",
    "wave-2": "The second wave starts.",
    "wave-3": "The last wave starts.",
    fail: "The gate sees the errors and **rolls back**.",
  },
  explanations: [
    {
      when: { gate: true },
      title: "The gate stops the release at the first wave.",
      text: "It needs 50 requests to decide, and {failing}% is above its 2% threshold. It acts before any engineer has noticed.",
    },
    {
      when: { noticed: [0, 2] },
      title: "Engineers catch it in the first wave.",
      text: "Only one instance in 20 served the bad version. That took someone watching within two minutes, and they’d have to do it for every release.",
    },
    {
      when: { noticed: [0, 4] },
      title: "Engineers catch it in the second wave.",
      text: "The first wave was already failing, but the timer started the next one anyway. Five instances served the bad version.",
    },
    {
      title: "The bad version reaches every instance.",
      text: "The last wave starts after four minutes, and engineers notice after {noticed minute|minutes}. In between, {failing}% of all requests fail, just as they would without waves.",
    },
  ],
  watch: {
    title: "A release goes out in three waves.",
    text: "One instance gets the new version, then four more, then the rest. The waves start two minutes apart, on a timer.",
    parameters: { failing: 0 },
    until: 360,
    seconds: 7,
    picture: { contrast: ["This version is good, so it returns no errors.", ""] },
    captions: {
      "wave-2": "Two minutes later, the second wave starts.",
      "wave-3": "Every instance has the new version.",
      end: "",
    },
  },
  why: {
    title: "The first wave showed the bug, and nothing was watching.",
    text: "Waves buy time to notice a problem. Without a gate to stop the next one, they only delay the damage.",
    label: "Waves without a gate",
  },
  fixes: [
    {
      side: "control",
      label: "Add a gate",
      title: "The gate stops the release at one instance.",
      text: "It watches the error rate on updated instances and rolls back when it exceeds 2%.",
      price: "The gate needs enough requests to decide, and it can stop a good release by mistake.",
      picture: { contrast: ["The gate waits for **50** requests.", "Then it **rolls back**."] },
      captions: { fail: "The gate sees the errors and **rolls back**.", end: "" },
    },
  ],
};
