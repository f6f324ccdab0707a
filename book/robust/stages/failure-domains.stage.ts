import type { Guess } from "../../stages/guess.ts";
import { slider } from "../../stages/stage.ts";

export const guesses: Readonly<Record<string, Guess>> = {
  "shared-downtime": {
    claim: "copies-share-causes",
    question:
      "All twenty dependencies have two replicas, but some failures take down both at once. We want 99.9% uptime, which allows 43 minutes of downtime a month. How much of a replica's downtime can come from those shared failures?",
    slider: slider("commonCause", "Downtime with a common cause", [0, 20, 2], "%"),
    measures: "hoursDown",
    caption: "Hours of downtime a month.",
    target: { atMost: 0.72 },
    runs: 20,
    sweep: [0.013, 0.298, 0.587, 0.875, 1.18, 1.47, 1.74, 2.02, 2.3, 2.56, 2.83],
    answer: "Only {}. A second replica does nothing about the shared part, and you have twenty of those.",
  },
};
