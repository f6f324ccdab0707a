import type { ClaimScene, QueuePicture } from "@fieldbook/lab/internal";

export const reconnectScene: ClaimScene<QueuePicture> = {
  title: "A fleet reconnects all at once",
  setup:
    "The cloud completes {connectionsPerSecond} handshakes per second. Each device waits up to {timeoutSeconds} s for its turn, and then hangs up and retries.",
  // If some devices never get back, `secondsToAll` is the whole time observed.
  result: "{back} of {devices} devices are back after {secondsToAll:0} s",
  sliders: [
    {
      parameter: "queueSeconds",
      label: "The queue holds",
      from: 1,
      to: 40,
      step: 1,
      unit: " s of work",
      sets: "limit",
      scale: 10,
    },
    { parameter: "devices", label: "Devices", from: 100, to: 2000, step: 100 },
    { parameter: "timeoutSeconds", label: "Devices wait", from: 5, to: 45, step: 5, sets: "timeout", scale: 1000 },
  ],
  picture: {
    kind: "queue",
    room: 400,
    workers: 1,
    timeout: 10_000,
    hasRetries: true,
    ignoresRejections: true,
    labels: {
      clients: "Devices",
      load: "{devices} in all",
      queue: "Queue",
      workers: "Cloud",
      comparison: "Wait: #. Devices hang up after **{timeoutSeconds} s**.",
    },
    chart: { shows: "time", from: 0, until: 60_000, step: 2_000, max: 44_000 },
  },
  description:
    "Devices wait in a queue for the cloud to complete their handshakes. Rejected and timed-out devices retry.",
  clock: { unit: "ms", show: "s" },
  from: 0,
  until: 60_000,
  seconds: 20,
  captions: {
    start: "The outage is over, and the devices reconnect.",
    full: "**The queue is full, with {queueSeconds} s of work.** Other devices are rejected and retry.",
    wasted: "**The wait passes 10 s.** The cloud now completes handshakes for devices that have hung up.",
    end: "**Retries keep the queue full,** so only {back} of {devices} devices are back when the run ends.",
  },
  liveCaptions: {
    start: "The outage is over, and the devices reconnect.",
    full: "**The queue is full.** Other devices are rejected and retry.",
    wasted: "The cloud completes a handshake for **a device that has hung up**.",
  },
  explanations: [
    {
      when: { back: ["devices"], wasted: 0 },
      title: "Every handshake counts.",
      text: "No device waits longer than its {timeoutSeconds} s timeout, so the cloud wastes nothing.",
    },
    {
      when: { back: ["devices"] },
      title: "Some handshakes are wasted, but the fleet gets back.",
      text: "The wait passed {timeoutSeconds} s for a while, but too few devices were left retrying to keep it there.",
    },
    {
      title: "The cloud is busy with devices that have hung up.",
      text: "The wait reaches the {timeoutSeconds} s timeout, and retries keep it there. A full queue has to take less time than devices will wait.",
    },
  ],
  watch: {
    side: "control",
    parameters: { devices: 100 },
    until: 20_000,
    still: 6_000,
    seconds: 12,
    title: "A small fleet is back in seconds.",
    text: "The cloud completes {connectionsPerSecond} handshakes per second. Each device waits up to {timeoutSeconds} s for its turn, and then hangs up and retries.",
    captions: { end: "" },
  },
  why: {
    side: "control",
    label: "A 40 s queue",
    result: "Only {back} back in 20 min",
    title: "The cloud is busy with devices that have hung up.",
    text: "A full queue takes {queueSeconds} s, and devices wait {timeoutSeconds} s. Each one gives up, retries, and joins the back of the same queue.",
  },
  fixes: [
    {
      label: "A 5 s queue",
      title: "With a short queue, every handshake counts.",
      text: "A device that gets into the queue is served before it hangs up, so the cloud wastes nothing.",
      price: "Most attempts are rejected, so rejections have to be cheap.",
      captions: { end: "**{connectionsPerSecond} devices get back every second,** and each one stops retrying." },
    },
  ],
};
