import type { ClaimScene, GridPicture } from "@fieldbook/lab/internal";

export const rollbackScene: ClaimScene<GridPicture> = {
  title: "Rolling back a bad config",
  setup:
    "A bad config takes down every server. You find it after {detectedAt} minutes and restore the last known good config, which takes two more.",
  result: "The average server is down for {minutes:0} min",
  sliders: [
    { parameter: "wait", label: "Time between waves", from: 0, to: 35, step: 5, onlyIf: { rings: true } },
    { parameter: "detectedAt", label: "Finding the cause takes", from: 5, to: 40, step: 5 },
  ],
  picture: {
    kind: "grid",
    heading: "Each square is one of 1,000 servers.",
    groups: [
      { label: "Wave 1", size: 10 },
      { label: "Wave 2", size: 90 },
      { label: "Wave 3", size: 300 },
      { label: "Wave 4", size: 600 },
    ],
    states: { down: { tone: "bad", label: "down" }, up: { tone: "ok", label: "back up" } },
    trail: "all",
    trailLabel: "All servers over time. The red area is downtime.",
    contrast: ["The fix is known after **10 min**.", "The average outage is **{minutes:0} min**."],
  },
  description: "1,000 servers in four waves of increasing size, above a chart of how many are down.",
  clock: { unit: "min" },
  from: 0,
  until: 150,
  captions: {
    start: "A bad config has taken down every server.",
    "wave-1": "You find the cause and roll back **the first 1%**.",
    "wave-2": "The second wave recovers. **90% of servers are still down.**",
    "wave-4": "The last wave has 60% of the servers, and it waited for all the others.",
  },
  liveCaptions: {
    start: "A bad config has taken down every server.",
    "wave-1": "You find the cause and **start to roll back**.",
  },
  explanations: [
    {
      when: { rings: false },
      title: "Every server is back two minutes after you find the cause.",
      text: "The rollback skips the waves, so most of the outage is the {detectedAt} minutes that you spent looking.",
    },
    {
      when: { wait: 0 },
      title: "With no wait between waves, every server comes back together.",
      text: "Most of the outage is now the {detectedAt} minutes that it took to find the cause.",
    },
    {
      title: "The last 600 servers stay down through three waits.",
      text: "You know the fix after {detectedAt} min, but most servers are in the last wave. Each minute between waves adds 2.5 minutes to the average outage.",
    },
  ],
  watch: {
    side: "control",
    title: "A rollback ends an outage.",
    text: "A bad config takes down every server. You find it after ten minutes and restore the last known good config, which takes two more.",
    until: 20,
    seconds: 6,
    captions: { "wave-1": "You find the cause and roll back.", "wave-2": "", "wave-4": "" },
  },
  why: {
    still: 101,
    title: "Most servers are in the last wave.",
    text: "Small early waves limit the damage from a bad change. They limit the benefit of a rollback just as well.",
    label: "Roll back in waves",
  },
  fixes: [
    {
      side: "control",
      label: "Roll back at once",
      title: "Every server gets the old config together.",
      text: "The last known good config has already baked on every server, so it skips the waves.",
      price: "This path reaches every server at once, so it must accept only configs that have already baked.",
      captions: { "wave-1": "You find the cause and **roll back everywhere**.", "wave-2": "", "wave-4": "" },
    },
    {
      parameters: { wait: 5 },
      label: "Waves 5 minutes apart",
      title: "Faster waves shorten the wait.",
      text: "You still get to see the rollback work on a few servers first.",
      price: "The outage is still longer than with an immediate rollback.",
    },
  ],
};
