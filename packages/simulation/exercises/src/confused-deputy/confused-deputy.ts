import type { KeyedRandom } from "@fieldbook/kernel";
import { defineExercise } from "../scenarios/define-exercise.ts";
import type { Model } from "../scenarios/model.ts";
import { checkRefunds } from "./check-refunds.ts";
import { employers, owners, runRefunds } from "./payments.ts";
import type { ConfusedDeputyCode, Refund, User } from "./payments.ts";

const dana: Refund = {
  caller: "billing",
  user: "Dana",
  order: 1_042,
  header: "hotel",
  audience: "payments",
  scope: "refund",
  isSigned: true,
  removesUser: false,
};
const danaAgain = { ...dana, order: 1_045 };
const users: readonly User[] = ["Dana", "Ben", "Eli"];

/** Draws a request in which each part is occasionally wrong, independently of the others. */
function drawRefund(random: KeyedRandom, index: number): Refund {
  const isOff = (part: number): boolean => random.below(8, 1, index, part) === 0;
  const pick = <Item>(items: readonly Item[], part: number): Item => items[random.below(items.length, 2, index, part)]!;
  const user = pick(users, 0);
  const ownOrders = [...owners.keys()].filter((order) => owners.get(order) === employers[user]);
  return {
    caller: isOff(0) ? pick(["search", "stock"], 1) : "billing",
    user,
    order: pick(isOff(1) || isOff(2) ? [...owners.keys(), 9_999] : ownOrders, 2),
    header: employers[isOff(3) ? pick(users, 3) : user],
    audience: isOff(4) ? pick(["search", "billing"], 4) : "payments",
    scope: isOff(5) ? "view" : "refund",
    isSigned: !isOff(6),
    removesUser: index > 15 && isOff(7),
  };
}

const model: Model<ConfusedDeputyCode, readonly Refund[]> = {
  leavesOut: "Tokens are labels instead of real signatures, lookups never fail, and each user has one tenant.",
  testCases: [
    { title: "A user names another customer’s order", scenario: [dana, { ...dana, order: 1_043 }] },
    { title: "The header names that customer too", scenario: [dana, { ...dana, order: 1_043, header: "school" }] },
    { title: "A legitimate refund is denied", scenario: [dana, danaAgain] },
    { title: "The token is forged", scenario: [dana, { ...danaAgain, isSigned: false }] },
    { title: "The token is for another service", scenario: [dana, { ...danaAgain, audience: "search" }] },
    { title: "The token only allows viewing", scenario: [dana, { ...danaAgain, scope: "view" }] },
    { title: "Another service has the token", scenario: [dana, { ...danaAgain, caller: "search" }] },
    { title: "The token outlives the permission", scenario: [dana, { ...danaAgain, removesUser: true }] },
  ],
  cost: { label: "lookup count", unit: "per request" },
  reference: {
    authorize(_state, { caller, order, token: text }, payments) {
      const token = payments.verify(text);
      if (caller !== "billing" || token?.audience !== "payments" || !token.scopes.includes("refund")) return false;
      return payments.ownerOf(order) === token.tenant && payments.mayRefund(token.user, token.tenant);
    },
  },
  generate: (random) => Array.from({ length: 30 }, (_, index) => drawRefund(random, index)),
  run(code, refunds) {
    const decisions = runRefunds(code, refunds);
    const approvalTimes = decisions.flatMap(({ isApproved }, index) => (isApproved ? [index * 1_000] : []));
    return {
      cost: decisions.reduce((sum, { lookups }) => sum + lookups.length, 0) / decisions.length,
      decisions: decisions.map(({ isApproved }) => Number(isApproved)),
      tally: { label: "approved refunds", times: approvalTimes },
      failure: checkRefunds(decisions),
    };
  },
};

export const confusedDeputy = defineExercise(
  {
    id: "confused-deputy",
    chapter: "secure/identity-certificates-zero-trust",
    title: "Refund only the right order",
    minutes: 10,
    question:
      "Payments checks the caller, the token, and the user’s permission, yet a hotel’s employee got it to refund a school’s order. Approve a refund only if Billing sends it, with a valid token that’s meant for refunds at Payments, for a user who may refund that order right now. Approve every refund that meets those rules.",
    solved: "Every legitimate refund goes through, and Billing can’t be talked into any other.",
    hints: [
      "The starter code asks whether Dana may refund her own tenant’s orders. It never asks whether this order is one of them.",
      "Compare `payments.ownerOf(request.order)` with the token’s tenant. The user can put anything in `request.tenant`.",
      "`verify` accepts every token that the issuer signed. Require the audience “payments” and the scope “refund” yourself.",
    ],
    explanation:
      "Billing may refund any order, and the user chooses which, so knowing the caller settles nothing. The check has to join two facts that the user can’t choose: who they are, from the token, and whose order it is, from your own records. The audience and scope stop a token from being spent on something else, and the last lookup catches a removal that the token can’t know about.",
    uses: [
      { name: "request.caller", description: "the service named in the caller’s certificate, such as “billing”" },
      { name: "request.order", description: "the order number, from the user’s browser" },
      {
        name: "request.tenant",
        description: "the `X-Tenant` header, from the user’s browser. It may be wrong or out of date",
      },
      { name: "request.token", description: "the access token, as an opaque string" },
      {
        name: "payments.verify(token)",
        description:
          "checks the signature, issuer, and expiration. Returns `{ user, tenant, audience, scopes }`, or `undefined`. This service’s audience is “payments”, and the scope for refunds is “refund”",
      },
      {
        name: "payments.ownerOf(order)",
        description: "the tenant that placed the order, or `undefined` if there’s none",
      },
      {
        name: "payments.mayRefund(user, tenant)",
        description: "whether the user may refund that tenant’s orders right now",
      },
      { name: "state", description: "an object for anything you want to keep between calls" },
    ],
    handlers: ["authorize"],
    helpers: {},
  },
  model,
);
