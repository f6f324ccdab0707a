import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const withdrawalScene: ClaimScene<TimelinePicture> = {
  title: "Ten requests withdraw the same 100",
  setup: "Each one checks the balance and pays if the money is there.",
  result: "The account pays out {paid:0}",
  sliders: [
    { parameter: "within", label: "The requests start within", from: 2, to: 24, step: 2 },
    { parameter: "latency", label: "The average message takes", from: 1, to: 8, step: 1 },
  ],
  description: "Ten requests each read an account’s balance of 100, and pay it out if it’s still there.",
  picture: {
    kind: "timeline",
    axis: 330,
    lanes: [
      { id: "balance", label: "Balance", y: 60, shape: "values" },
      ...Array.from({ length: 10 }, (_, index) => ({
        id: `request-${index}`,
        y: 122 + 21 * index,
        height: 17,
        ...(index === 0 && { label: "Requests" }),
      })),
    ],
    shades: { gap: "Before the first write" },
    tally: [
      { of: "held", label: "The account held" },
      { of: "paid", label: "Paid out" },
    ],
  },
  clock: { unit: "ms" },
  seed: 119,
  frequency: "93 of seeds 1 to 100 overdraw the account. The average payout is 470.",
  from: -2,
  until: 42,
  captions: {
    start: "Each row is a request to withdraw 100. A bar runs from its read to its write.",
    "second-read": "**A second request reads 100,** because the first hasn’t written yet.",
    write: "**The first write lands.** Later requests read 0, but those that read 100 have already passed the check.",
  },
  liveCaptions: {
    start: "Each row is a request to withdraw 100.",
    "second-read": "**A second request reads 100,** because the first hasn’t written yet.",
    write: "**The first write lands.**",
  },
  explanations: [
    {
      when: { conditional: true },
      title: "The account pays once, whatever the timing.",
      text: "The check and the write are one step, so there’s no gap for another request to read in.",
    },
    {
      when: { paid: 100 },
      title: "The first write happens to land before the second read.",
      text: "The gap is still there, but no request arrived in it. That’s how this bug passes its tests.",
    },
    {
      title: "Every request that reads in the gap gets paid.",
      text: "They all see 100 until the first write lands. A slower database or a tighter burst puts more of them in the gap.",
    },
  ],
  watch: {
    parameters: { within: 200 },
    seed: 19,
    until: 240,
    title: "Read the balance, check it, and write the new one.",
    text: "The requests are spread over {within} ms. The first one empties the account, and the other nine read 0 and decline.",
    captions: { write: "**The first request writes 0** before the next one reads." },
  },
  why: {
    label: "Read, check, write",
    title: "They all checked before anyone wrote.",
    text: "Every request that reads in the shaded gap sees 100 and pays. In this run, the account pays out {paid:0}.",
  },
  fixes: [
    {
      side: "control",
      label: "Conditional update",
      title: "The check and the write are one step.",
      text: "The database subtracts 100 only if the balance is still at least 100, so there’s no gap to read in.",
      price: "The rule has to fit in one statement, and updates to the same row take turns.",
      captions: {
        start: "Each row is a request to withdraw 100.",
        write: "**The first request checks and writes at once.** The rest find 0.",
      },
    },
  ],
};
