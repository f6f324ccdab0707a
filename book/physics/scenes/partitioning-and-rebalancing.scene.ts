import type { ClaimScene, MovesPicture } from "@fieldbook/lab/internal";

export const rebalancingScene: ClaimScene<MovesPicture> = {
  title: "Adding {added server|servers}",
  setup: "A hash of each customer’s ID picks the server that holds its data. The dots are 70 of the 10,000 customers.",
  result: "#moved of these 70 customers move, and so do {moved:0} of all 10,000",
  sliders: [
    { parameter: "servers", label: "Servers to start with", from: 2, to: 14, sets: "servers" },
    { parameter: "added", label: "Servers to add", from: 1, to: 5, sets: "added" },
  ],
  picture: { kind: "moves", servers: 10, rule: "hash mod N" },
  description:
    "A row of servers above the same row after it has grown. A line follows each customer from its old server to its new one.",
  clock: { unit: "step" },
  seed: 6,
  frequency:
    "We chose a run whose 70 dots are typical. On average, about 9,100 customers move with hash mod N, and 900 with a ring.",
  from: 70,
  until: 146,
  seconds: 16,
  captions: {
    start: "Server 10 joins, so each hash is now divided by 11.",
    needless: "A different divisor gives a different remainder, so **this customer moves between two old servers**.",
    end: "Only the blue moves fill the new server. The amber ones achieve nothing.",
  },
  explanations: [
    {
      when: { place: "ring" },
      title: "Customers only move to a new server.",
      text: "The old servers’ points stay where they are on the ring, so nobody moves between them.",
    },
    {
      when: { "#needless": 0 },
      title: "Nobody moves between old servers.",
      text: "The new server count is a multiple of the old one, so each remainder either stays the same or points to a new server.",
    },
    {
      title: "The amber moves achieve nothing.",
      text: "A new divisor gives most hashes a new remainder, so #needless of these customers move from one old server to another.",
    },
  ],
  watch: {
    title: "A hash picks each customer’s server.",
    text: "Divide the hash of the customer’s ID by {servers}, and the remainder is the server. That spreads customers about evenly.",
    from: 0,
    until: 70,
    seconds: 8,
    captions: { start: "A new, empty server is waiting to join.", end: "" },
  },
  why: {
    title: "Changing the divisor changes almost every remainder.",
    text: "A customer stays only if its hash has the same remainder for 10 and 11. That’s one customer in eleven.",
    label: "Hash mod N",
  },
  fixes: [
    {
      side: "control",
      label: "Hash ring",
      picture: { rule: "hash ring" },
      title: "Only the new server’s customers move.",
      text: "Each customer belongs to the next point on a ring. The new server adds its own points, and all the others stay where they are.",
      price: "Every client needs the same copy of the ring, and the servers’ shares are only roughly equal.",
      captions: {
        start: "Server 10 adds its points to the ring.",
        needed: "One of the new points is now closest, so this customer moves.",
        end: "**No customer moves between old servers.**",
      },
    },
  ],
};
