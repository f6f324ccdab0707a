/** The verbs that every drill offers. They're alphabetical, so that their order gives nothing away. */
export const verbs = {
  drain: { name: "Drain", amountLabel: "Instance" },
  escalate: { name: "Escalate", amountLabel: "Amount" },
  "fail-over": { name: "Fail over", amountLabel: "Amount" },
  "fix-forward": { name: "Fix forward", amountLabel: "Amount" },
  "flush-cache": { name: "Flush cache", amountLabel: "Amount" },
  "limit-queue": { name: "Limit queue", amountLabel: "Length" },
  "limit-retries": { name: "Limit retries", amountLabel: "Limit" },
  restart: { name: "Restart", amountLabel: "Strategy" },
  "roll-back": { name: "Roll back", amountLabel: "Change" },
  scale: { name: "Scale", amountLabel: "Instances" },
  "shed-load": { name: "Shed load", amountLabel: "Amount" },
  "toggle-flag": { name: "Toggle flag", amountLabel: "Flag" },
} as const;

export type Verb = keyof typeof verbs;
