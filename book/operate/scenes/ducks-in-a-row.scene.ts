import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

const service = { id: "service", label: "Your service", y: 292, height: 32, shape: "band" } as const;
const downtime = { of: "downtime", label: "Service downtime" };

export const dependenciesScene: ClaimScene<TimelinePicture> = {
  title: "Ninety days of outages",
  setup:
    "Dependencies fill the rows from the top, and each is up 99.9% of the time. The service is down whenever a hard dependency is.",
  result: "Downtime in these 90 days is #downtime",
  sliders: [
    { parameter: "dependencies", label: "Dependencies", from: 1, to: 20, step: 1 },
    { parameter: "soft", label: "With a fallback", from: 0, to: 20, step: 1, atMost: "dependencies" },
  ],
  description: "A service and its dependencies over 90 days. Each red mark is an outage.",
  picture: {
    kind: "timeline",
    axis: 322,
    lanes: [
      ...Array.from({ length: 20 }, (_, index) => ({
        id: `dependency-${index}`,
        y: 30 + 11.5 * index,
        height: 9,
        ...(index === 0 && { label: "Dependencies" }),
      })),
      service,
    ],
    tally: [{ of: "outages", label: "Each dependency: 99.9% up. Service outages" }, downtime],
  },
  clock: { unit: "days" },
  from: 0,
  until: 90,
  captions: {
    start: "Each row is a dependency that’s up 99.9% of the time.",
    down: "**When any dependency is down, so is the service.**",
    end: "The service had **#downtime of downtime** in these 90 days.",
  },
  liveCaptions: {
    down: "**A hard dependency goes down,** and so does the service.",
  },
  explanations: [
    {
      when: { hoursDown: 0 },
      title: "No outage reaches the service.",
      text: "Every dependency has a fallback. They fail as often as before, so the service is degraded for {hoursDegraded:1} h a month instead.",
    },
    {
      when: { hoursDown: [0, 1] },
      title: "The service is as available as its one hard dependency.",
      text: "Any 90 days can be lucky or unlucky. Over the years, 99.9% averages 43 minutes a month, which leaves nothing for the service’s own failures.",
    },
    {
      title: "The service gets every hard dependency’s outages.",
      text: "They rarely overlap, so each one without a fallback adds about 43 minutes a month. Over ten years, that averages {hoursDown:1} h a month.",
    },
  ],
  watch: {
    side: "control",
    seed: 20,
    seconds: 7,
    picture: {
      lanes: [{ id: "dependency-0", label: "Dependency", y: 140, height: 9 }, service],
      tally: [{ of: "outages", label: "The dependency: 99.9% up. Service outages" }, downtime],
    },
    title: "One dependency, and an occasional outage.",
    text: "The dependency is up 99.9% of the time. The service needs it for every request, so it’s exactly as available.",
  },
  why: {
    label: "20 hard dependencies",
    title: "Every row is nearly clean, but the outages add up.",
    text: "They rarely overlap, so the service gets all of them. Over ten years, that averages {hoursDown:unit} a month, instead of 43 minutes.",
  },
  fixes: [
    {
      parameters: { soft: 15 },
      label: "Fallbacks for 15",
      title: "Only five dependencies can take the service down.",
      text: "The other 15 fail just as often, in gray, but the service carries on without them.",
      price: "Each fallback has to be built and tested, and the service is degraded for {hoursDegraded:unit} a month.",
      captions: { down: "**Only a hard dependency’s outage reaches the service.**" },
    },
  ],
};
