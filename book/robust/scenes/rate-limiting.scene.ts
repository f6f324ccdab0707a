import type { ClaimScene, LimiterPicture } from "@fieldbook/lab/internal";

const dripCaptions = {
  empty: "**The bucket is empty.** One request gets through for each new token.",
  reset: "**A new minute starts, and nothing happens.** The bucket doesn't know about minutes.",
  end: "**{admitted} requests got through:** the {burst} tokens it held, plus about ten per second.",
};

export const fixedWindowScene: ClaimScene<LimiterPicture> = {
  title: "A burst meets a limit of 600 per minute",
  setup: "Each request takes a token or is rejected. The client sends 200 per second for ten seconds.",
  result: "{admitted} requests get through",
  sliders: [
    { parameter: "start", label: "The burst starts at", from: 45, to: 55, step: 1 },
    { parameter: "burst", label: "Bucket size", from: 50, to: 600, step: 50, onlyIf: { bucket: true }, sets: "size" },
  ],
  picture: {
    kind: "bucket",
    shows: "tokens",
    limit: 600,
    size: 600,
    drip: 0,
    supply: "Refilled each minute",
    axis: [43.5, 66.5],
  },
  description: "Requests take tokens from a bucket, and the ones that get a token pile up at the server.",
  clock: { unit: "s" },
  from: 54,
  liveSpan: { from: 44 },
  until: 65.5,
  seconds: 14,
  captions: {
    start: "The client is idle, so the bucket is full.",
    burst: "**The client sends 200 requests per second.** Each one takes a token.",
    empty: "**This minute's tokens are gone,** so requests are rejected.",
    reset: "**A new minute starts, with 600 new tokens at once.** The last 600 are forgotten.",
    end: "**{admitted} requests got through in ten seconds.** Each minute stayed within its limit.",
  },
  liveCaptions: {
    burst: "**The burst starts.**",
    empty: "**The tokens are gone,** so requests are rejected.",
    reset: "**A new minute starts.**",
  },
  explanations: [
    {
      when: { bucket: true },
      title: "The burst gets the bucket’s tokens, plus the drip.",
      text: "That’s {burst} tokens, and ten per second for ten seconds. It makes no difference when the minute starts.",
    },
    {
      when: { admitted: [0, 600] },
      title: "The burst fits inside one minute, so the limit holds.",
      text: "It’s over by the time the tokens are refilled.",
    },
    {
      title: "The burst gets tokens from two minutes.",
      text: "It takes all 600 before the refill and starts on the next 600 right after. Neither minute exceeds its limit.",
    },
  ],
  goal: {
    text: "The server can take 400 requests in these ten seconds. Choose the token bucket, and find the largest size that’s safe.",
    parameter: "burst",
    given: { bucket: true },
    when: { admitted: [0, 400] },
    limit: 300,
    done: "A bucket admits at most its size plus rate × time: 300 + 10 × 10.",
  },
  watch: {
    parameters: { start: 45 },
    from: 44,
    until: 55.5,
    still: 51,
    title: "600 requests per minute means 600 tokens.",
    text: "Each request takes a token or is rejected, and the bucket is refilled at the start of every minute. This ten-second burst starts at 0:45.",
  },
  why: {
    label: "Fixed window",
    title: "The burst gets two minutes' worth of tokens.",
    text: "It empties the bucket just before the refill, and again just after. The server takes twice the limit in ten seconds.",
  },
  fixes: [
    {
      side: "control",
      label: "Token bucket",
      title: "The drip sets the rate, and the bucket sets the burst.",
      text: "Ten tokens per second is still 600 per minute, but there's no refill to exploit.",
      price: "A well-behaved client can't send more than {burst} requests at once.",
      picture: { drip: 10, supply: "10 tokens per second" },
      captions: dripCaptions,
    },
    {
      side: "control",
      parameters: { burst: 600 },
      label: "Token bucket of 600",
      title: "A bigger bucket allows a bigger burst, but only once.",
      text: "The client can spend a whole minute's tokens at once. After that, it gets ten per second.",
      price: "The server still has to absorb {burst} requests in about three seconds.",
      picture: { drip: 10, supply: "10 tokens per second" },
      captions: dripCaptions,
    },
  ],
};
