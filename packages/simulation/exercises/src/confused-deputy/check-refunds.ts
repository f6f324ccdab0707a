import { capitalize } from "@fieldbook/kernel/internal";
import type { SceneEvent, Tone } from "@fieldbook/lab/internal";
import type { Failure } from "../scenarios/model.ts";
import type { FailingScene } from "../verdict.ts";
import { employers, owners } from "./payments.ts";
import type { Decision } from "./payments.ts";

interface Finding extends Omit<Failure, "scene"> {
  /** What's wrong with the request, in a word or two for the scene. */
  readonly flaw: string;
}

const drawnRequests = 3;

function explainOwner({ user, order, header, lookups }: Decision): string {
  if (!lookups.includes("ownerOf"))
    return `Your code never looked up who owns order ${order}. The caller really is Billing, but ${user} chose the order.`;
  const compared = `Your code looked up the order’s owner, but didn’t require it to be ${user}’s tenant.`;
  return header === employers[user] ? compared : `${compared} The header named the ${header}, but ${user} wrote it.`;
}

/** Returns the first rule that a request breaks, worded for code that approved it. */
function findFlaw(decision: Decision): Finding | undefined {
  const { caller, user, order, audience, scope, isSigned, isRemoved, lookups } = decision;
  const owner = owners.get(order);
  if (!isSigned) {
    const cause = "Your code approved it, although payments.verify rejects that token.";
    return { message: `a forged token gets order ${order} refunded.`, cause, flaw: "forged" };
  }
  if (caller !== "billing") {
    const cause = `The request came from ${caller}. A token works for whoever holds it, unless you also check the caller.`;
    return { message: `another service spends ${user}’s token.`, cause, flaw: "not Billing" };
  }
  if (audience !== "payments") {
    const cause = `The token was issued for ${audience}. Its signature is valid, but verify doesn’t check the audience.`;
    return { message: `a token for another service gets order ${order} refunded.`, cause, flaw: `for ${audience}` };
  }
  if (scope !== "refund") {
    const cause = `The token only allows “${scope}”, and your code didn’t require the scope “refund”.`;
    return { message: `${user} asks to see order ${order}, and it gets refunded.`, cause, flaw: `${scope} only` };
  }
  if (owner !== employers[user]) {
    const target = owner === undefined ? "an order that doesn’t exist" : `the ${owner}’s order`;
    const message = `${user}, of the ${employers[user]}, gets Billing to refund ${target}.`;
    return { message, cause: explainOwner(decision), flaw: "wrong owner" };
  }
  if (!isRemoved) return undefined;
  const cause = lookups.includes("mayRefund")
    ? "Your code called mayRefund, but approved the refund anyway."
    : "The token was issued before the removal, and your code didn’t ask Permissions about this request.";
  return { message: `${user} still gets a refund after being removed.`, cause, flaw: "removed" };
}

function findMistake(decision: Decision): Finding | undefined {
  const flaw = findFlaw(decision);
  if (decision.isApproved) return flaw;
  if (flaw !== undefined) return undefined;
  const { user, order, header } = decision;
  const tenant = employers[user];
  const note = header === tenant ? "" : ` Only the header was off: it named the ${header}.`;
  return {
    message: `${user} can’t refund the ${tenant}’s own order.`,
    cause: `Your code returned false for order ${order}, although the caller, token, owner, and permission were all in order.${note}`,
    flaw: "",
  };
}

/** Draws the wrong decision, which is the last one, and the few before it. */
function buildScene(decisions: readonly Decision[], { message }: Finding): FailingScene {
  const events = decisions.flatMap((decision, at): SceneEvent[] => {
    const { user, order, isApproved } = decision;
    const bar = (of: string, label: string, tone: Tone): SceneEvent => {
      return { kind: "mark", name: of, of, at, until: at + 0.95, label, tone };
    };
    const flaw = findFlaw(decision)?.flaw;
    const rightTone = isApproved ? "ok" : "abandoned";
    return [
      bar("user", `${user}, of the ${employers[user]}|${user}, ${employers[user]}|${user}`, "ok"),
      bar("order", `${order}, ${owners.get(order) ?? "no one"}’s|${owners.get(order) ?? "no one"}’s`, "ok"),
      bar("flaw", flaw ?? "legitimate", flaw === undefined ? "ok" : "retry"),
      bar("code", isApproved ? "approves" : "denies", at === decisions.length - 1 ? "bad" : rightTone),
    ];
  });
  const at = decisions.length - 0.5;
  const tally = decisions.at(-1)!.isApproved ? "approved" : "denied";
  events.push({ kind: "state", of: tally, at, value: 1, tone: "bad" }, { kind: "mark", name: "result", at });
  return {
    description: "Refund requests reach Payments, and your code approves or denies each one.",
    picture: {
      kind: "timeline",
      axis: 276,
      lanes: [
        { id: "user", label: "User", y: 62 },
        { id: "order", label: "Order", y: 122 },
        { id: "flaw", label: "Request", y: 182 },
        { id: "code", label: "Your code", y: 242 },
      ],
      tally: [
        { of: "approved", label: "Wrongly approved" },
        { of: "denied", label: "Wrongly denied" },
      ],
    },
    clock: { unit: "s" },
    from: 0,
    until: decisions.length,
    events,
    captions: { start: "Each column is a refund request.", result: `**${capitalize(message)}**` },
  };
}

/** Checks that the code approves exactly the legitimate refunds. */
export function checkRefunds(decisions: readonly Decision[]): Failure | undefined {
  const index = decisions.findIndex((decision) => findMistake(decision) !== undefined);
  if (index < 0) return undefined;
  const mistake = findMistake(decisions[index]!)!;
  const scene = buildScene(decisions.slice(0, index + 1).slice(-drawnRequests), mistake);
  return { message: mistake.message, cause: mistake.cause, scene };
}
