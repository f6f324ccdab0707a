import type { ClaimScene, LogPicture } from "@fieldbook/lab/internal";

export const lastMinuteScene: ClaimScene<LogPicture> = {
  title: "The standby goes quiet, and then the primary dies",
  setup:
    "Clients write 100 times per second. The primary sends each write to the standby and waits before it responds.",
  result: "{lost:0 acknowledged write is|acknowledged writes are} lost, and {refused:0 write times|writes time} out",
  sliders: [
    { parameter: "away", label: "Standby unreachable for", from: 0, to: 60, step: 5 },
    { parameter: "patience", label: "The primary waits up to", from: 5, to: 60, step: 5, onlyIf: { waits: "a-while" } },
  ],
  picture: {
    kind: "log",
    heading: "Each cell is 5 seconds of writes.",
    rows: [
      { label: "Primary’s log", size: 12 },
      { label: "Standby’s log", size: 12 },
      { label: "Responses to clients", size: 12 },
    ],
    cellHeight: 32,
    gap: 26,
    states: {
      empty: { tone: "idle" },
      stored: { tone: "ok", label: "written" },
      timeout: { tone: "retry", label: "timeout" },
      gone: { tone: "abandoned", label: "on the dead disk" },
      lost: { tone: "bad", label: "lost" },
    },
    contrast: ["Acknowledged: **{confirmed:0}**.", "Lost at failover: **{lost:0}**."],
  },
  description:
    "A minute of writes in three rows: the primary’s log, the standby’s log, and the responses that clients got.",
  clock: { unit: "s" },
  from: 0,
  until: 66,
  seconds: 14,
  captions: {
    start: "A switch fails, and the primary can’t reach the standby.",
    timeout: "Writes wait for the standby and time out.",
    alone: "After {patience} s, **the primary stops waiting**. Clients see normal responses again.",
    crash: "The primary dies.",
    promoted: "The standby takes over **without any of the acknowledged writes**.",
  },
  liveCaptions: {
    timeout: "Writes wait for the standby and time out.",
    alone: "After {patience} s, **the primary stops waiting**.",
    crash: "The primary dies.",
    promoted: "**The standby takes over.**",
  },
  explanations: [
    {
      when: { lost: [1] },
      title: "The standby takes over without the latest writes.",
      text: "The primary stopped waiting after {patience} s and acknowledged writes that only it had. Clients couldn’t tell until it died.",
    },
    {
      when: { refused: [0, 10] },
      title: "A standby has every acknowledged write.",
      text: "It was reachable until the end, so only writes in flight during the crash time out.",
    },
    {
      title: "Nothing acknowledged is lost, but writes stopped.",
      text: "The primary was still waiting for a standby when it died, so clients got timeouts for {away} s instead of false acknowledgments.",
    },
  ],
  watch: {
    title: "A write is acknowledged once the standby has it.",
    text: "The primary sends each write to the standby and waits before it responds. All three rows grow together.",
    parameters: { away: 0 },
    until: 59,
    seconds: 7,
    picture: { contrast: ["Every acknowledged write is on **two** servers.", ""] },
    captions: { start: "Clients write 100 times per second." },
  },
  why: {
    title: "The primary quietly stopped replicating.",
    text: "After its timeout, the primary acknowledged writes that only it had. Clients couldn’t tell the difference until it died. The standby’s log is inferred from which writes survive.",
    picture: {
      rows: [
        { label: "Primary: waits up to {patience} s", size: 12 },
        { label: "Standby: link is down for {away} s", size: 12 },
        { label: "Responses to clients", size: 12 },
      ],
      contrast: ["The primary **stopped waiting** for the standby.", "Acknowledged, then lost: **{lost:0}**."],
    },
    label: "Wait, then continue alone",
  },
  fixes: [
    {
      side: "control",
      label: "Never continue alone",
      title: "No standby, no acknowledgment.",
      text: "Each write waits for either of two standbys. Both are behind the failed switch, so no write is acknowledged.",
      price: "Writes time out whenever no standby is reachable. You’ve traded data loss for an outage.",
      captions: { promoted: "The standby takes over. **No client was told its write was safe.**" },
    },
    {
      side: "control",
      parameters: { shared: false },
      label: "Add a separate switch",
      title: "The second standby keeps up.",
      text: "Each write waits for either of two standbys, and one has its own switch. The picture shows that one.",
      price: "You pay for a third server and an independent network path.",
      captions: {
        start: "A switch fails, but the second standby is still reachable.",
        promoted: "That standby takes over **with every acknowledged write**.",
      },
    },
  ],
};
