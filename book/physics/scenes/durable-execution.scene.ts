import type { ClaimScene, LogPicture } from "@fieldbook/lab/internal";

export const journalScene: ClaimScene<LogPicture> = {
  title: "A worker crashes halfway through an order",
  setup:
    "A journal records each finished step, so another worker can continue from the first missing one. The payment provider remembers an idempotency key for 24 hours.",
  result: "{twice:0} of 1,000 orders are charged twice",
  sliders: [
    { parameter: "lost", label: "Steps that crash before they're recorded", from: 0, to: 10, step: 1 },
    { parameter: "retryAfter", label: "The key is sent again after", from: 0, to: 48, step: 6, onlyIf: { key: true } },
  ],
  picture: {
    kind: "log",
    heading: "One of 1,000 orders, step by step.",
    rows: [
      { label: "First worker", size: 5 },
      { label: "Journal", size: 5 },
      { label: "Replacement worker", size: 5 },
      { label: "Customer’s card", size: 2 },
    ],
    cellHeight: 26,
    gap: 25,
    states: {
      empty: { tone: "idle" },
      done: { tone: "ok", label: "done" },
      replayed: { tone: "abandoned", label: "skipped" },
      again: { tone: "retry", label: "run again" },
      bad: { tone: "bad", label: "duplicate" },
    },
    contrast: ["The journal shows **1** charge.", "The card shows **2**."],
  },
  description:
    "An order’s five steps in rows for two workers and the journal, above the charges on the customer’s card.",
  clock: { unit: "step" },
  from: 0,
  until: 15,
  seconds: 15,
  captions: {
    start: "The worker runs each step and then records it in the journal.",
    charge: "The card is charged.",
    crash: "The worker crashes **before it records the charge**.",
    replay: "A replacement replays the journal and skips the recorded steps.",
    retry: "The journal has no charge, so **the replacement charges the card again**.",
  },
  liveCaptions: {
    charge: "The card is charged.",
    crash: "**The worker crashes.**",
    replay: "A replacement replays the journal and skips the recorded steps.",
    retry: "The replacement **runs the unrecorded step again**.",
  },
  explanations: [
    {
      when: { lost: 0 },
      title: "No worker crashes, so no step runs twice.",
      text: "A test without crashes passes with or without an idempotency key.",
    },
    {
      when: { twice: 0 },
      title: "The provider recognizes every repeated charge.",
      text: "Unrecorded steps still run again, but the key comes back within the 24 hours that the provider remembers it.",
    },
    {
      when: { key: true },
      title: "The provider has forgotten the key.",
      text: "It keeps keys for 24 hours, and each retry takes another {retryAfter} hours. A retry that comes too late looks like a new charge.",
    },
    {
      title: "Every unrecorded charge runs again.",
      text: "The journal can’t tell it from one that never ran, so about {lost}% of orders are charged twice.",
    },
  ],
  watch: {
    title: "A journal records each finished step.",
    text: "If the worker crashes, another one can read the journal and continue from the first missing step.",
    parameters: { lost: 0 },
    until: 11,
    seconds: 8,
    picture: { contrast: ["The journal shows **1** charge.", "The card shows **1**."] },
  },
  why: {
    title: "An unrecorded charge looks like one that never ran.",
    text: "Charging the card and writing the journal are separate steps, and a crash can land between them. It happened to {twice:0} of 1,000 orders.",
    label: "Journal only",
  },
  fixes: [
    {
      side: "control",
      label: "Add an idempotency key",
      title: "The step runs twice, but the card is charged once.",
      text: "Both attempts send the same key, so the payment provider recognizes the second one.",
      price: "The provider has to support keys and keep them for longer than your last retry.",
      picture: { contrast: ["The journal shows **1** charge.", "The card shows **1**."] },
      captions: { retry: "The replacement sends the charge again, and **the provider recognizes the key**." },
    },
  ],
};
