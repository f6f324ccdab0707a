import type { ClaimScene, BatchPicture } from "@fieldbook/lab/internal";

export const modelSlotsScene: ClaimScene<BatchPicture> = {
  title: "Chats and reports share eight slots",
  setup:
    "At 50 tokens per second, a chat (a bubble) holds its slot for about 2 s, and a report (a page) for 60 s. A chat times out if it waits 5 s for a slot.",
  result: "Over the whole hour, {timedOut:1}% of chats time out",
  sliders: [
    { parameter: "reports", label: "Reports", from: 0, to: 8, step: 1, unit: " per minute" },
    { parameter: "cap", label: "Slots open to reports", from: 1, to: 8, step: 1, sets: "cap" },
  ],
  description:
    "A queue of chats and reports next to a server’s eight slots, each with a response that grows token by token.",
  picture: { kind: "batch", slots: 8, cap: 8, tokenRate: 50 },
  clock: { unit: "s" },
  seed: 60,
  frequency: "These are two busy minutes. The percentages cover this run’s whole hour, and the average run loses 7%.",
  from: 0,
  until: 120,
  seconds: 30,
  captions: {
    start: "Each row is a slot. A chat takes one, and hands it back two seconds later.",
    "held-6": "A few extra reports arrive, and **each one keeps the slot it gets**.",
    timeout: "Chats queue for the slots that are left, and **start to time out**.",
    end: "Reports are **1 request in 16**, and they can take the whole server.",
  },
  liveCaptions: {
    start: "Each row is a slot. A chat takes one, and hands it back two seconds later.",
    timeout: "**A chat times out** waiting for a slot.",
  },
  explanations: [
    {
      when: { reports: 0 },
      title: "Chats alone fit easily.",
      text: "Each one gives its slot back in about two seconds.",
    },
    {
      when: { cap: [0, 7], reportWait: [300] },
      title: "Reports pile up behind their cap.",
      text: "Reports arrive faster than {cap slot|slots} can finish them, so the average report waits {reportWait:0} s. The cap protects chats, but it adds no capacity.",
    },
    {
      when: { cap: [0, 7], timedOut: [0, 1], reports: [0, 2] },
      title: "There are too few reports to crowd the chats out.",
      text: "At {reports} per minute, they need about {reports} of the eight slots, so chats would usually find one without the cap. The average report waits {reportWait:0} s.",
    },
    {
      when: { cap: [0, 7], timedOut: [0, 1] },
      title: "The reserved slots keep chats moving.",
      text: "Reports can hold at most {cap} of the eight, so the rest free up every few seconds. The average report waits {reportWait:0} s.",
    },
    {
      when: { cap: [0, 7] },
      title: "Too few slots are reserved for chats.",
      text: "Chats need about two slots on average, and more in a burst. While reports hold {cap}, chats queue for what’s left.",
    },
    {
      when: { timedOut: [0, 1] },
      title: "Reports rarely crowd the chats out.",
      text: "At {reports} per minute, few run at once. But nothing stops a burst of them from taking every slot.",
    },
    {
      title: "Reports take the slots and keep them.",
      text: "Each report holds its slot for about a minute, so {reports} per minute need about {reports} of the eight, and more in a burst. Chats only wait 5 s.",
    },
  ],
  watch: {
    seed: 1,
    seconds: 20,
    title: "Chats and reports share eight slots.",
    text: "A request holds its slot until its last token: about 2 s for a chat, and 60 s for a report. A chat times out if it waits 5 s for a slot.",
    captions: { "held-6": "", end: "Chats fit around the reports." },
  },
  why: {
    label: "One pool",
    title: "Chats give their slots back. Reports keep them.",
    text: "Every slot that a chat frees can go to a report, and then it’s gone for a minute. A small run of reports is enough to take them all.",
  },
  fixes: [
    {
      side: "control",
      label: "Keep 3 slots for chats",
      title: "Reports wait for each other.",
      text: "They can use only the top {cap} slots, so the others free up every few seconds.",
      price: "A report waits {reportWait:0} s on average, sometimes next to an idle slot.",
      captions: {
        "report-waits": "Reports have reached their cap, so **the next one waits**.",
        end: "The same requests arrived, and the chats kept moving.",
      },
    },
    {
      parameters: { chatsFirst: true },
      label: "Let chats go first",
      title: "Priority can’t take a slot back.",
      text: "A waiting chat gets the next free slot. But whenever no chat is waiting, a report takes it.",
      price: "Chats still time out, unless you also preempt running reports and redo their work.",
      captions: { end: "Fewer chats time out, but reports still crowd them." },
    },
  ],
};
