import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const loadTestScene: ClaimScene<TimelinePicture> = {
  title: "A load test meets a stall",
  setup: "The test is meant to send {rate} requests per second, and the service normally responds in 1 ms.",
  result: "The test reports a p99 of {p99:unit}",
  sliders: [{ parameter: "stopSeconds", label: "The stall lasts", from: 1, to: 13, step: 1 }],
  description: "A load test sends requests to a service. Each line runs from a request to its response.",
  picture: {
    kind: "timeline",
    axis: 250,
    lanes: [
      { id: "tester", label: "Load test", y: 56 },
      { id: "service", label: "Service", y: 216, shape: "values" },
    ],
    shades: { stall: "{rate} requests per second are due|{rate} per second are due" },
    tally: [
      { of: "slow", label: "Slow requests measured" },
      { of: "p99", label: "p99 of the whole test" },
    ],
  },
  clock: { unit: "s" },
  from: 36,
  until: 55,
  captions: {
    start: "One line is drawn for every 20 requests. The more it slants, the longer the request took.",
    stall: "**The service stalls.** The test waits for its one request and sends no more.",
    resume: "**One slow request among {requests:0}** is far too few to move the p99.",
  },
  liveCaptions: {
    start: "One line is drawn for every 20 requests. The more it slants, the longer the request took.",
    stall: "**The service stalls.**",
    resume: "**The service resumes.**",
  },
  explanations: [
    {
      when: { waits: true },
      title: "The stall never shows up in the p99.",
      text: "However long the stall lasts, the test has only one request in it. That’s one slow measurement among {requests:0}.",
    },
    {
      when: { p99: [0, 500] },
      title: "The p99 barely catches this stall.",
      text: "It delays about 1% of the test’s requests, so the p99 lands on one that hardly waited. Look at the maximum too.",
    },
    {
      title: "The p99 shows the stall.",
      text: "The test keeps sending, so #slow requests are slow. The slowest 1% arrived in the stall’s first second and waited for nearly all of it.",
    },
  ],
  watch: {
    side: "control",
    parameters: { stopSeconds: 0 },
    seconds: 7,
    title: "Send a request, wait for the response, repeat.",
    text: "This load test sends 100 requests per second on one connection. The service responds in 1 ms, so that’s the p99.",
  },
  why: {
    side: "control",
    label: "Wait for each response",
    title: "The test stalls along with the service.",
    text: "A thousand requests were due during the stall, and the test sent one.",
  },
  fixes: [
    {
      label: "Send on schedule",
      title: "Every request that’s due gets measured.",
      text: "Like real users, the test keeps sending. A thousand requests wait for the stall to end.",
      price: "The load generator needs enough connections and memory for every outstanding request.",
      captions: {
        stall: "**The service stalls,** and requests keep arriving.",
        resume: "**A tenth of all requests were slow,** so the p99 shows the stall.",
      },
    },
  ],
};
