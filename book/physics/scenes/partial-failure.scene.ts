import type { ClaimScene, BalancerPicture } from "@fieldbook/lab/internal";

export const brokenServerScene: ClaimScene<BalancerPicture> = {
  title: "One of ten servers starts failing fast",
  setup: "Every dot is a request. It stays in a healthy server's row for about 100 ms.",
  result: "#failed% of the last {rate} requests fail",
  sliders: [
    { parameter: "answers", label: "An error takes", from: 2, to: 200, step: 2 },
    { parameter: "rate", label: "Requests", from: 20, to: 800, step: 20, unit: "/s", sets: "sample" },
  ],
  picture: { kind: "pool", shows: "requests", servers: 10, load: "{rate}/s, each to the shortest row" },
  description: "Requests in flight at each of ten servers, and each server's share of the traffic.",
  clock: { unit: "ms", zero: 5_000 },
  from: 4_950,
  until: 6_300,
  seconds: 18,
  captions: {
    start: "The rows are about even, so each server gets a tenth of the requests.",
    broken: "**Server 1 breaks.** It returns an error in {answers} ms, so its row is almost always the shortest.",
    measuring: "**The load balancer mistakes fast errors for spare capacity,** and keeps sending more.",
  },
  liveCaptions: {
    broken: "**Server 1 breaks.** It returns each error in {answers} ms.",
  },
  explanations: [
    {
      when: { balance: "round-robin" },
      title: "The broken server only gets its turn.",
      text: "Round robin ignores the rows, so about one request in ten fails, however quickly the errors come back.",
    },
    {
      when: { answers: [80] },
      title: "Slow errors make the broken server look busy.",
      text: "An error takes {answers} ms and a real response takes 100, so failing earns it little or no extra traffic.",
    },
    {
      when: { "#failed": [0, 19], rate: [0, 100] },
      title: "At low load, the broken server hardly stands out.",
      text: "Healthy servers are often idle too, so it only ties for the shortest row. That’s why you won’t see this in staging.",
    },
    {
      title: "The broken server gets more than its share.",
      text: "It’s free again after {answers} ms, while a healthy server takes 100. The load balancer mistakes that for spare capacity.",
    },
  ],
  goal: {
    text: "Slow the errors down just enough to halve the damage, so that 28% to 35% of requests fail.",
    parameter: "answers",
    when: { "#failed": [28, 35] },
    done: "Errors have to be about ten times slower to halve the damage. The server only drops to its fair share when failing takes as long as working.",
  },
  watch: {
    from: 4_000,
    until: 4_900,
    title: "Each request goes to the shortest row.",
    text: "Every dot is a request, and it stays in its server's row for about 100 ms. Watch how even the rows stay.",
  },
  why: {
    label: "Least connections",
    title: "Its row empties at once, so it keeps winning.",
    text: "An error takes {answers} ms and a real response takes 100, so the broken server nearly always has the fewest requests in flight.",
  },
  fixes: [
    {
      side: "control",
      picture: { load: "{rate}/s, to each row in turn" },
      label: "Round robin",
      title: "Now it only gets its turn.",
      text: "Round robin ignores the rows, so failing fast earns no extra traffic.",
      price: "The rows are uneven, and a slow server keeps getting its full share.",
      captions: {
        broken: "**Server 1 breaks,** but the load balancer doesn't look at the rows.",
        measuring: "**One request in ten fails:** the broken server's fair share.",
      },
    },
    {
      parameters: { answers: 100 },
      label: "Errors take 100 ms",
      title: "Slow errors make it look as busy as the rest.",
      text: "Each error now sits in the row like any other request. Counting recent errors as in flight has the same effect.",
      price: "Clients wait longer to learn that a request failed.",
      captions: {
        broken: "**Server 1 breaks,** and its row fills with errors.",
        measuring: "**Its row is as long as the others,** so it gets no extra traffic.",
      },
    },
  ],
};
