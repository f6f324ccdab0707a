import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

export const lockQueueScene: ClaimScene<QueuePicture> = {
  title: "A 10 ms schema change meets a long report",
  setup:
    "The report holds a shared lock on the table for {report} s. Queries take shared locks too, but the change needs the table to itself.",
  result: "{lost query fails|queries fail} while the change waits",
  sliders: [
    { parameter: "report", label: "The report takes", from: 5, to: 30, step: 5 },
    {
      parameter: "queryTimeout",
      label: "Queries time out after",
      from: 0.25,
      to: 10,
      step: 0.25,
      sets: "timeout",
      scale: 1_000,
    },
  ],
  picture: {
    kind: "queue",
    room: 5_200,
    perDot: 10,
    workers: 1,
    timeout: 1_000,
    blockers: ["report", "change"],
    labels: {
      clients: "Users",
      load: "200 queries/s",
      queue: "Lock queue",
      workers: "Table",
      comparison: "Wait: #. Queries time out after **{queryTimeout} s**.",
    },
    chart: { shows: "time", from: 8_000, until: 46_000, step: 1_000, max: 26_000 },
  },
  description:
    "Queries pass through a table's lock queue while a report reads the table. Each dot in the queue is ten queries.",
  clock: { unit: "ms", show: "s", zero: 10_000 },
  from: 13_000,
  until: 46_000,
  still: 38_000,
  seconds: 20,
  captions: {
    start: "The report and the queries only read, so they share the table.",
    requested: "**The change needs the table to itself,** so it waits for the report. Queries line up behind it.",
    "first-timeout": "**Queries time out behind a change that hasn't even started.** Each dot is ten queries.",
    applied: "**The report finishes, and the change takes 10 ms.** By then, {lost} queries have timed out.",
  },
  liveCaptions: {
    requested: "**The change asks for the lock.**",
    "first-timeout": "**Queries start to time out.** Each dot is ten queries.",
    "gave-up": "**The change gives up after 0.5 s** and will try again.",
    applied: "**The change gets the lock** and takes 10 ms.",
  },
  explanations: [
    {
      when: { report: 5 },
      title: "The report is over when the change arrives.",
      text: "The change gets its lock at once and takes 10 ms, just as it would in staging.",
    },
    {
      when: { lost: 0, givesUp: true },
      title: "The change gives up before the queries do.",
      text: "It blocks them for half a second at a time, and they can wait {queryTimeout} s.",
    },
    {
      when: { lost: 0 },
      title: "The queries outwait the report.",
      text: "None fails, but the table still serves nobody until the report ends.",
    },
    {
      when: { givesUp: true },
      title: "The queries give up before the change does.",
      text: "Each attempt blocks them for half a second, and they only wait {queryTimeout} s. A lock timeout has to be shorter than the query timeout.",
    },
    {
      title: "Queries timed out until the report ended.",
      text: "The change waits for the report, and every query waits for the change. Only those that arrive in the last {queryTimeout} s survive.",
    },
  ],
  watch: {
    from: 10_000,
    until: 14_900,
    seconds: 10,
    title: "A long report doesn't block anyone.",
    text: "It holds a shared lock on the table for {report} s. Queries take shared locks too, so they go straight through.",
  },
  why: {
    label: "Wait for the lock",
    title: "The change waits for the report, and everyone waits for the change.",
    text: "Locks are granted in order. The change needs only 10 ms, but while it's first in line, no query can pass it.",
  },
  fixes: [
    {
      side: "control",
      label: "0.5 s lock timeout",
      title: "The change gives up before the queries do.",
      text: "After half a second, it leaves the queue and lets everyone through. It tries again five seconds later.",
      price: "Each attempt stalls queries for up to 0.5 s, and the change needs a retry loop.",
      still: 37_450,
      captions: {
        "gave-up": "**The change gives up after 0.5 s,** and the queries behind it finish in time.",
        applied: "**The report is done, so this attempt gets the lock** and takes 10 ms.",
      },
    },
  ],
};
