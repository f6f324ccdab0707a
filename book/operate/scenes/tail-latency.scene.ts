import type { ClaimScene, GridPicture } from "@fieldbook/lab/internal";

export const fanOutScene: ClaimScene<GridPicture> = {
  title: "A page calls {leaves} servers",
  setup: "It calls them all at once. A normal call takes 10 ms, and a slow one takes a second.",
  result: "{slowShare:0}% of 1,000 pages are slow",
  sliders: [
    { parameter: "slowPercent", label: "Slow calls", from: 0, to: 10, step: 0.5 },
    { parameter: "needed", label: "The page waits for", from: 90, to: 100, step: 1, unit: "%" },
    { parameter: "leaves", label: "Servers per page", from: 10, to: 150, step: 10 },
  ],
  picture: {
    kind: "grid",
    heading: "Six pages. Each cell is a call to one server.",
    groups: Array.from({ length: 6 }, (_, page) => ({ label: `Page ${page + 1}` })),
    states: {
      unsent: { tone: "idle" },
      done: { tone: "ok", label: "took 10 ms" },
      waiting: { tone: "retry", label: "waiting" },
      slow: { tone: "bad", label: "took 1 s" },
    },
    trail: "status",
    trailLabel: "Each page over time. Amber means it’s waiting.",
    contrast: ["**{slowPercent}%** of calls are slow.", "**{slowShare:0}%** of 1,000 pages are slow."],
  },
  description: "Six pages that each call many servers, above a timeline of how long each page waits.",
  clock: { unit: "ms" },
  from: 0,
  until: 1_120,
  seconds: 12,
  captions: {
    start: "Each page calls {leaves} servers at once.",
    straggler: "Nearly every call is back, but **a page can’t finish without its last one**.",
    "slow-page": "A slow call finally returns. Its page took a full second.",
  },
  liveCaptions: {
    start: "Each page calls {leaves} servers at once.",
    "fast-page": "A page has the responses it needs, so **it's done**.",
    "slow-page": "**A page took a full second.**",
  },
  explanations: [
    {
      when: { slowPercent: 0 },
      title: "No call is slow, so no page is.",
      text: "The calls run in parallel, so {leaves} of them take as long as one.",
    },
    {
      when: { needed: [0, 99], slowShare: [0, 5] },
      title: "Nearly every page finishes without its slow calls.",
      text: "A page is only slow if it has more slow calls than it can skip. The price is that its results can be incomplete.",
    },
    {
      when: { needed: [0, 99] },
      title: "Some pages have more slow calls than they can skip.",
      text: "Waiting for {needed}% of the responses only helps a page whose slow calls all fit in the rest.",
    },
    {
      when: { slowShare: [50] },
      title: "A slow call is the exception, but a slow page is the rule.",
      text: "Each page has {leaves} chances to hit a slow call, and one is enough.",
    },
    {
      title: "Most pages get lucky on every call.",
      text: "That takes {leaves} fast calls out of {leaves}, so pages are still slow far more often than calls are.",
    },
  ],
  goal: {
    text: "With 1% of calls slow, find the fewest servers per page at which half of all pages are slow.",
    parameter: "leaves",
    when: { slowShare: [50] },
    limit: 70,
    done: "0.99⁷⁰ is about a half. At 70 servers, one server’s p99 is the page’s median.",
  },
  watch: {
    title: "A page waits for 100 servers.",
    text: "It calls them all at once, and each responds in 10 ms. So the whole page takes 10 ms too.",
    parameters: { slowPercent: 0 },
    until: 80,
    seconds: 6,
    captions: { "fast-page": "The last response arrives, and the page is done." },
  },
  why: {
    title: "A page is as slow as its slowest call.",
    text: "Each page has 100 chances to hit a slow call, and one is enough. The other 99 responses just wait for it.",
    label: "Wait for all",
  },
  fixes: [
    {
      side: "control",
      label: "Skip the slowest five",
      title: "The page stops waiting at 95 responses.",
      text: "The same calls are slow, but a page almost never has more than five of them.",
      price: "Pages can be missing up to 5% of their results. That works for search, but not for an account balance.",
      captions: {
        straggler: "",
        "slow-page": "",
        "fast-page": "With 95 responses in, **the page is done**.",
        end: "The slow calls returned, but no page was waiting for them.",
      },
    },
  ],
};
