import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const latePaymentScene: ClaimScene<TimelinePicture> = {
  title: "A slow payment is retried",
  setup: "The shop asks the payment API to charge a card. If it hears nothing for {timeout} ms, it retries.",
  result: "{twice:0} of 10,000 customers are charged twice",
  sliders: [
    { parameter: "timeout", label: "Timeout", from: 150, to: 600, step: 50 },
    { parameter: "work", label: "The average payment takes", from: 30, to: 80, step: 10 },
  ],
  description: "A shop asks a payment API to charge one customer’s card, and waits for the response.",
  picture: {
    kind: "timeline",
    axis: 290,
    lanes: [
      { id: "shop", label: "Shop", y: 52 },
      { id: "api", label: "API", y: 156, height: 68, shape: "band" },
      { id: "retry", y: 141 },
      { id: "first", y: 171 },
      { id: "card", label: "Card", y: 260, shape: "values" },
    ],
    shades: { timeout: "The shop gave up, but the API didn’t" },
    tally: [
      { of: "orders", label: "Orders" },
      { of: "charges", label: "Charges" },
    ],
  },
  clock: { unit: "ms" },
  seed: 163_312,
  frequency: "This customer’s payment is slow. About 1 in 100 takes longer than 300 ms.",
  from: -10,
  until: 840,
  captions: {
    start: "The shop sends the payment and waits for up to {timeout} ms.",
    timeout: "**The shop times out and retries.** It can’t tell a slow payment from a lost one.",
    charge: "**The first attempt charges the card.** The shop has stopped listening, so it never finds out.",
    "second-charge": "**The retry charges the card again.** The shop sees one successful payment.",
  },
  liveCaptions: {
    timeout: "**The shop times out and retries.**",
    charge: "**The card is charged.**",
    "second-charge": "**The card is charged again.**",
  },
  explanations: [
    {
      when: { keys: true },
      title: "The card is charged once, whatever the timing.",
      text: "A retry carries the same key as the first attempt, so the timeout no longer decides whether anyone pays twice.",
    },
    {
      when: { "#charges": [2] },
      title: "This customer is charged twice.",
      text: "The response took longer than {timeout} ms, so the shop retried. The timeout stopped the waiting, but not the work.",
    },
    {
      when: { twice: [1] },
      title: "This customer is charged once, but not everyone is.",
      text: "This response beat the {timeout} ms timeout. Any payment that’s slower is still retried and charged again.",
    },
    {
      title: "Every response in this run beats the timeout.",
      text: "Nothing is retried, so nothing is charged twice. That only lasts until the API has a slow day.",
    },
  ],
  goal: {
    text: "Without a key, find the shortest timeout that charges at most 10 of the 10,000 customers twice.",
    parameter: "timeout",
    when: { twice: [0, 10] },
    limit: 450,
    done: "That’s over seven times the average payment, and nine customers still pay twice. A timeout makes duplicates rarer, but only a key rules them out.",
  },
  watch: {
    seed: 5,
    seconds: 7,
    title: "Send the payment, wait, and get a response.",
    text: "The payment API charges the card and responds. If the shop hears nothing for {timeout} ms, it retries. 99% of payments finish sooner.",
    captions: { charge: "**The API charges the card** and responds in time. One order, one charge." },
  },
  why: {
    label: "Retry without a key",
    title: "A timeout stops the waiting, not the work.",
    text: "The first attempt was slow, not lost, and the retry looks like a new payment. Nothing failed, but {twice:0} of 10,000 customers were charged twice.",
  },
  fixes: [
    {
      side: "control",
      label: "Idempotency key",
      title: "The API recognizes the retry.",
      text: "Both attempts carry the same key. The API charges the card once and gives the retry the first attempt’s result.",
      price: "The API has to store each key and its result for as long as a retry can arrive.",
      picture: { shades: {} },
      captions: {
        timeout: "**The shop retries with the same key.** The API has already seen it.",
        charge: "**The card is charged once,** and the retry gets the same result.",
      },
    },
    {
      parameters: { timeout: 600 },
      label: "600 ms timeout",
      title: "A longer timeout covers this payment.",
      text: "The response arrives while the shop is still waiting, so there’s no retry.",
      price: "Real failures take twice as long to notice, and an even slower payment is still charged twice.",
      captions: { charge: "**The card is charged once,** and the shop is still waiting for the response." },
    },
  ],
};
