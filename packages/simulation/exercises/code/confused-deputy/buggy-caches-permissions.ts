import { exercise } from "fieldbook/exercises";

// Remembers each user’s permission forever.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    if (payments.ownerOf(request.order) !== token.tenant) return false;
    state[token.user] ??= payments.mayRefund(token.user, token.tenant);
    return state[token.user] === true;
  },
});
