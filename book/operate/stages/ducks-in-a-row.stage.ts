import { dependencyAvailability, fitParameters } from "@fieldbook/lab";
import type { AnyValues } from "@fieldbook/lab";
import type { TimelineLane } from "@fieldbook/lab/internal";
import { slider } from "../../stages/stage.ts";
import type { RecordedStep, Step } from "../../stages/stage.ts";
import { dependenciesScene } from "../scenes/ducks-in-a-row.scene.ts";

const { picture, description, clock, from, until } = dependenciesScene;
const dependencies = slider("dependencies", "Dependencies", [1, 20, 1]);
const commonCause = slider("commonCause", "Downtime with a common cause", [0, 20, 2], "%");
const result = "Downtime in these 90 days is **#downtime**. Over ten years, it averages {hoursDown:1} h a month.";
const tally = [
  { of: "outages", label: "Service outages" },
  { of: "downtime", label: "Service downtime" },
];

const explanations: Step["explanations"] = [
  {
    when: { copies: 2, commonCause: 0 },
    title: "Independent replicas almost never fail together.",
    text: "One covers for the other.",
  },
  {
    when: { copies: 2 },
    title: "A common cause takes down both replicas.",
    text: "The service gets that {commonCause}% of every dependency’s downtime, as if there were no second replica.",
  },
  {
    when: { soft: 20 },
    title: "No outage reaches the service.",
    text: "The dependencies fail as often as before, but each has a fallback.",
  },
  {
    when: { hoursDown: 0 },
    title: "The only dependency is the perfect one.",
    text: "Each one that you add brings its own outages.",
  },
  {
    title: "The service gets every hard dependency’s outages.",
    text: "They rarely overlap, so the downtime adds up.",
  },
];

/** The same lanes, closer together. */
const docked = {
  axis: 136,
  lanes: picture.lanes.map(({ id, shape }, index) =>
    shape === undefined
      ? { id, y: 6 + 4.5 * index, height: 4 }
      : { id, shape, label: "Your service", y: 122, height: 14 },
  ),
};

/** Keeps five of the twenty dependencies' lanes, evenly spaced, and the service's lane. */
const spreadFive = (lanes: readonly TimelineLane[]): TimelineLane[] =>
  lanes
    .filter((_, index) => index % 4 === 0)
    .map((lane, index) => (index < 5 ? { ...lane, id: `dependency-${index}` } : lane));

/** Ninety days of a service with twenty dependencies. */
const outages = (values: AnyValues): Omit<RecordedStep, "title" | "captions"> => ({
  experiment: dependencyAvailability,
  values: fitParameters(dependencyAvailability.parameters, { dependencies: 20, ...values }),
  picture: { ...picture, tally },
  docked,
  description,
  clock,
  from,
  until,
  seconds: 12,
  result,
  explanations,
});

export const steps: Readonly<Record<string, Step>> = {
  "few-dependencies": {
    ...outages({ dependencies: 5 }),
    title: "A service with five dependencies",
    picture: { ...picture, tally, lanes: spreadFive(picture.lanes) },
    docked: { ...docked, lanes: spreadFive(docked.lanes) },
    captions: {
      start: "Each row is a dependency. The service needs them all.",
      end: "Each row is a dependency, and each red mark is an outage. **The service gets every one.**",
    },
  },
  "twenty-dependencies": {
    ...outages({}),
    title: "Twenty hard dependencies",
    sliders: [dependencies],
    isPrinted: true,
    captions: {
      start: "Each row is a dependency that's up 99.9% of the time.",
      down: "**When any dependency is down, so is the service.**",
      end: "**Every row is nearly clean,** but the service gets all of their outages.",
    },
  },
  "extra-nine": {
    ...outages({ availability: 99.99 }),
    title: "Twenty dependencies at 99.99%",
    sliders: [dependencies],
    captions: { start: "Each dependency fails a tenth as often.", end: result },
  },
  "perfect-store": {
    ...outages({ perfectStore: true }),
    title: "One dependency never fails",
    sliders: [dependencies],
    captions: { start: "The data store is now perfect.", end: "**One row is clean,** and nineteen are as before." },
  },
  fallbacks: {
    ...outages({ soft: 10 }),
    title: "Fallbacks for ten",
    sliders: [slider("soft", "With a fallback", [0, 20, 1])],
    captions: {
      start: "A gray mark is an outage that has a fallback.",
      end: "**The gray outages never reach the service.** The red ones still do.",
    },
  },
  "independent-replicas": {
    ...outages({ copies: 2 }),
    title: "Two replicas of each, with nothing in common",
    captions: { start: "A row only shows an outage while both of its replicas are down, which is almost never." },
  },
  "shared-causes": {
    ...outages({ copies: 2, commonCause: 10 }),
    title: "Two replicas, with a common cause",
    sliders: [{ ...commonCause, to: 100 }],
    captions: { start: "A common cause takes down both replicas at once.", end: result },
  },
};
