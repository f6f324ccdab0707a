import type { ClaimScene, BudgetPicture } from "@fieldbook/lab/internal";

const pagedCaptions = {
  danger: "**Every request fails,** and the budget drains.",
  page: "**Someone is paged after {unnoticed} min,** with most of the budget left.",
};

export const alertDelayScene: ClaimScene<BudgetPicture> = {
  title: "An outage races an alert",
  setup:
    "Each dot is 1% of the failures that a 99.9% SLO allows in a month. Everyday errors have already used 10%. The run stops when someone is paged.",
  result: "Unnoticed for {unnoticed} min. Budget: #balance",
  sliders: [
    { parameter: "outage", label: "The outage lasts", from: 5, to: 65, step: 5 },
    {
      parameter: "wait",
      label: "Alert delay",
      from: 0,
      to: 60,
      step: 5,
      onlyIf: { rule: "one-percent" },
      sets: "delay",
    },
  ],
  picture: { kind: "bucket", shows: "budget", rule: ["Error rate above 1%", "for {wait} minutes straight"], delay: 60 },
  description: "The month's error budget, next to the timer of an alert.",
  clock: { unit: "min", zero: 21_600 },
  from: 21_592,
  until: 21_668,
  seconds: 16,
  stopsAt: "page",
  captions: {
    start: "It's the middle of the month, and most of the budget is left.",
    danger:
      "**Every request fails.** The budget drains, and the alert starts its timer at its next check, a minute later.",
    spent: "**The month's budget is gone,** and the timer is still counting.",
    over: "**The outage ends, and the timer resets.** Nobody was paged.",
  },
  liveCaptions: {
    danger: "**Every request fails,** and the budget drains.",
    spent: "**The month's budget is gone.**",
    over: "**The outage ends.**",
  },
  explanations: [
    {
      when: { "#pages": 0, "#left": [0] },
      title: "The outage ends before the timer does, so nobody is paged.",
      text: "The delay is meant to hide blips, but it only measures time. Every request failed for {outage} minutes, and each minute cost 2.3% of the budget.",
    },
    {
      when: { "#pages": 0 },
      title: "The budget is gone, and nobody was paged.",
      text: "A total outage spends a month’s budget in 43 minutes. This one ended before the {wait}-minute timer did, so the timer reset.",
    },
    {
      when: { rule: "burn-rates" },
      title: "Someone is paged after {unnoticed} min.",
      text: "One minute of total outage spends more than 2% of the budget, so the alert fires at its first check, however long the outage would have lasted.",
    },
    {
      when: { wait: 0 },
      title: "Someone is paged at the first check.",
      text: "With no delay, any one minute above 1% wakes someone, even if it costs almost no budget.",
    },
    {
      when: { "#left": [0] },
      title: "Someone is paged after {unnoticed} min, with budget left.",
      text: "Each minute on the timer cost 2.3% of the budget. Whatever is left has to cover waking up, finding the cause, and fixing it.",
    },
    {
      title: "The page comes after the budget is gone.",
      text: "The outage outlasted the {wait}-minute timer, but the SLO was already missed before anyone knew.",
    },
  ],
  watch: {
    parameters: { outage: 3 },
    seconds: 10,
    title: "The alert waits an hour, so blips don't wake anyone.",
    text: "Each dot is 1% of the failures that a 99.9% SLO allows in a month. Errors start the alert's timer, and it resets when they stop.",
  },
  why: {
    label: "One-hour delay",
    result: "nobody is paged",
    title: "The budget runs out before the timer does.",
    text: "The timer runs at the same speed whether 2% or 100% of requests fail. A total outage spends a whole month's budget in 43 minutes.",
  },
  fixes: [
    {
      side: "control",
      label: "Burn rate alerts",
      title: "Page on how fast the budget drains.",
      text: "The alert fires when an hour's errors have used 2% of the budget, so a worse outage pages sooner.",
      price: "You need an SLO, and several windows for each alert.",
      picture: { rule: ["2% of the budget", "spent within an hour"], delay: 0 },
      captions: pagedCaptions,
    },
    {
      parameters: { wait: 5 },
      label: "Five-minute delay",
      title: "A shorter timer finishes in time.",
      text: "Most of the budget is still there when the page goes out.",
      price: "A few minutes at 2% errors also wakes someone, although they cost almost no budget.",
      captions: pagedCaptions,
    },
  ],
};
