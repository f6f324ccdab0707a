import { exercise } from "fieldbook/exercises";

// Denies every refund after a user’s first.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    if (payments.ownerOf(request.order) !== token.tenant) return false;
    if (state[token.user] === true) return false;
    state[token.user] = true;
    return payments.mayRefund(token.user, token.tenant);
  },
});
