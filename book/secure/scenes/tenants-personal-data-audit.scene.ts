import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const sharedCacheScene: ClaimScene<TimelinePicture> = {
  title: "One URL, with different data for each customer",
  setup: "Customers request their list of devices through a cache. Each letter is a different customer.",
  result: "{wrong:0}% of responses leak",
  sliders: [
    { parameter: "kept", label: "Cache TTL", from: 0, to: 120, step: 5 },
    { parameter: "rate", label: "Requests, over all 20 pages", from: 1, to: 7, step: 1, unit: "/s" },
  ],
  description: "Customers request their list of devices from an app, through a cache.",
  picture: {
    kind: "timeline",
    axis: 290,
    lanes: [
      { id: "app", label: "App", y: 40, height: 4 },
      { id: "cache", label: "Cache", y: 130, shape: "values" },
      { id: "customers", label: "Customers", y: 250, height: 12 },
    ],
    tally: [
      { of: "responses", label: "Responses" },
      { of: "leaks", label: "With someone else’s data" },
    ],
  },
  clock: { unit: "s" },
  seed: 81_645,
  frequency: "This seed spaces the requests evenly. On average, 94% of responses leak.",
  from: -7,
  until: 28,
  captions: {
    start: "This is one of 20 pages. Each letter is a different customer.",
    miss: "**A misses the cache.** The app builds A’s page, and the cache stores it under its URL.",
    hit: "**B asks for the same URL and gets A’s data.** The app, which checks access, never sees the request.",
  },
  liveCaptions: {
    miss: "**A request misses the cache,** so the app builds the page.",
  },
  watch: {
    parameters: { kept: 0 },
    title: "Same URL, different data for each customer.",
    text: "With the cache off, the app builds every response for the customer who asked.",
    captions: { miss: "**Each customer gets their own data.**" },
  },
  why: {
    label: "Keyed by page",
    title: "The first visitor’s page goes to everyone.",
    text: "The key doesn’t say whose page it is. For {kept} s, everyone gets A’s data. Over an hour, {wrong:0}% of responses leak.",
  },
  fixes: [
    {
      side: "control",
      label: "Key includes the customer",
      title: "Each customer gets a separate entry.",
      text: "B’s key doesn’t match A’s entry, so the app builds B’s page.",
      price: "Customers no longer share entries, so the hit rate falls and the app does more work.",
      captions: { miss: "**The cache stores each page under its URL and its customer.**" },
    },
  ],
};
