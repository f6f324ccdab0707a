import { exercise } from "fieldbook/exercises";

// Accepts a token from whichever service has it.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    if (payments.ownerOf(request.order) !== token.tenant) return false;
    return payments.mayRefund(token.user, token.tenant);
  },
});
