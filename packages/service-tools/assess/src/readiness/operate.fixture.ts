import type { Handbook } from "./item-list.ts";
import { readItems } from "./item-list.ts";

const chapter = { id: "operate/ducks", title: "Ducks" };
const names = ["one-owner", "backup-restored", "alerts-raised", "ends-watched"];

export const handbook: Handbook = {
  checks: new Map(
    names.map((name) => [
      `operate/ducks#${name}`,
      { id: name, description: `${name} is true.`, evidence: "The log.", chapter },
    ]),
  ),
  claims: new Map([["some-claim", { id: "some-claim", description: "It breaks without it." }]]),
};

export const items = readItems(
  `- { check: operate/ducks#one-owner, claim: some-claim, shownBy: owner }
- { check: operate/ducks#backup-restored, claim: some-claim, validDays: 92, for: data }
- { check: operate/ducks#alerts-raised, claim: some-claim, validDays: 183, requires: alert }
- { check: operate/ducks#ends-watched, claim: some-claim, shownBy: expiry, for: certificates }
`,
  "book/readiness.yaml",
  handbook,
);
