import type { ClaimScene, AddressesPicture } from "@fieldbook/lab/internal";

export const addressPoolScene: ClaimScene<AddressesPicture> = {
  title: "Two servers hand out addresses during a partition",
  setup:
    "Each new phone gets a random address that its server believes is free. The pool is sized for {perSide} phones on each side, and the strip in each server is its own record of the whole pool.",
  result: "{doubles:0 address is|addresses are} assigned twice",
  sliders: [
    { parameter: "devices", label: "Phones on each side", from: 1, to: 60, step: 1, sets: "phones" },
    { parameter: "perSide", label: "Addresses for each side", from: 10, to: 50, step: 5, sets: "pool", scale: 2 },
  ],
  picture: { kind: "addresses", pool: 100, quota: 100, phones: 40 },
  description:
    "Two servers with a broken link between them. Each has its own phones, and some phones on opposite sides have the same address.",
  clock: { unit: "step" },
  from: 0,
  until: 42,
  captions: {
    start: "The link between East and West is down.",
    duplicate: "One server picks an address that looks free, but **the other has already assigned it**.",
    end: "Each server’s own records look fine, but **every red phone has a twin** on the other side.",
  },
  liveCaptions: {
    start: "The link between East and West is down.",
    duplicate: "One server picks an address that **the other has already assigned**.",
  },
  liveSpan: { until: 62 },
  explanations: [
    {
      when: { shares: true, refused: 0 },
      title: "Neither server needs to hear from the other.",
      text: "Each has {perSide} addresses of its own, which is enough for its phones.",
    },
    {
      when: { shares: true },
      title: "No address is shared, but phones are turned away.",
      text: "Each server stops when its {perSide} addresses are gone. It can’t borrow from a server that it can’t reach.",
    },
    {
      when: { doubles: 0 },
      title: "The two servers happen to pick different addresses.",
      text: "That’s luck. Neither can see the other’s picks, so nothing prevents a conflict.",
    },
    {
      when: { refused: [1] },
      title: "Both servers hand out the entire pool.",
      text: "Every address is assigned twice, and the remaining phones get none.",
    },
    {
      title: "An address that looks free may be taken.",
      text: "Neither server sees the other’s picks. The more of the pool they use, the more likely each pick is a conflict.",
    },
  ],
  watch: {
    title: "Two servers hand out addresses.",
    text: "Each new phone gets a random address that its server believes is free. The servers can’t reach each other, so each knows only its own picks.",
    parameters: { devices: 3 },
    until: 4,
    seconds: 4,
    captions: { end: "With this few phones, a conflict is unlikely." },
  },
  why: {
    title: "An address that looks free may be taken.",
    text: "Both servers stay available, and neither sees the other’s picks. In this run, they assign {doubles:0} addresses twice. The average is 16.",
    label: "One shared pool",
  },
  fixes: [
    {
      side: "control",
      label: "Half the pool each",
      picture: { quota: 50 },
      title: "The servers split the pool in advance.",
      text: "East assigns only even addresses and West only odd ones, so neither needs to know what the other did.",
      price: "A server runs out after {perSide} phones, even if the other half of the pool is unused.",
      captions: { end: "No address is in both servers’ records." },
    },
  ],
};
