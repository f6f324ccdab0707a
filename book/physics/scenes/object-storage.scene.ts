import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const commitRaceScene: ClaimScene<TimelinePicture> = {
  title: "Two jobs commit at once",
  setup: "A job commits by creating the next manifest. If another job got there first, it builds on that one.",
  result: "The table has #stored of these 2 commits. In a week, {lost:0 commit is|commits are} lost",
  sliders: [
    { parameter: "roundTrip", label: "Round trip", from: 20, to: 240, step: 20 },
    { parameter: "spread", label: "Jobs finish within", from: 1000, to: 6000, step: 500 },
  ],
  description: "Two jobs, above and below two objects in a bucket. Each job checks a name and then puts its manifest.",
  picture: {
    kind: "timeline",
    axis: 300,
    lanes: [
      { id: "A", label: "Job A", y: 44, height: 8 },
      { id: "manifest-8", label: "8.json", y: 124, shape: "values" },
      { id: "manifest-9", label: "9.json", y: 178, shape: "values" },
      { id: "B", label: "Job B", y: 276, height: 8 },
    ],
    shades: { gap: "Between B’s check and its put" },
    tally: [
      { of: "acknowledged", label: "Commits acknowledged" },
      { of: "stored", label: "Commits in the table" },
    ],
  },
  clock: { unit: "ms" },
  seed: 16,
  frequency: "The jobs collide in about one hour out of five.",
  from: -120,
  until: 1_250,
  captions: {
    start: "Both jobs have uploaded their files, and want to commit manifest 8.",
    "A-free": "A checks, and manifest 8 doesn’t exist.",
    "B-free": "B checks while A’s put is on its way. **8 still doesn’t exist.**",
    "A-commits": "A’s put creates manifest 8.",
    overwrite: "**B’s put replaces it.** Both jobs get a 200, and no manifest lists A’s files.",
    rejected: "**The store rejects B’s put,** because 8 exists now.",
    "B-taken": "B reads A’s manifest and adds its own files to the list.",
    "B-commits": "B creates manifest 9. **Both commits are in the table.**",
  },
  liveCaptions: {
    overwrite: "**One put replaces the other,** and both jobs get a 200.",
    rejected: "**The store rejects a put,** because the name exists now.",
  },
  explanations: [
    {
      when: { commit: "conditional" },
      title: "Only one put can create a name.",
      text: "The store checks and writes in one step, so no timing can lose a commit.",
    },
    {
      when: { "#stored": 1 },
      title: "Both jobs saw a free name, so one commit is overwritten.",
      text: "A’s put landed in the {roundTrip} ms between B’s last check and its put.",
    },
    {
      title: "These two jobs miss each other.",
      text: "B’s check came after A’s put. There’s still a {roundTrip} ms gap after every check, so a collision is only less likely.",
    },
  ],
  watch: {
    seed: 15,
    title: "Check that the name is free, then put.",
    text: "A job commits by creating the next manifest. If another job got there first, it builds on that one.",
  },
  why: {
    label: "Check, then put",
    title: "The check was true, until the other put landed.",
    text: "A round trip separates each check from its put. Any commit that lands in that gap is overwritten.",
  },
  fixes: [
    {
      side: "control",
      label: "Conditional put",
      title: "The store checks and writes in one step.",
      text: "Only one put can create a name. The loser finds out, and commits on top of the winner.",
      price: "The loser needs two more round trips, and every writer has to send the header.",
    },
    {
      parameters: { commit: "recheck" },
      label: "Check twice",
      title: "Another check only moves the gap.",
      text: "There’s still a round trip between the last check and the put.",
      price: "Every commit is slower, and just as many are lost.",
      captions: { "B-free": "So does B. Then both check again." },
    },
  ],
};
