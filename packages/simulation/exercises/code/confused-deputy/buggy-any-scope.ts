import { exercise } from "fieldbook/exercises";

// Accepts tokens that only allow viewing.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (payments.ownerOf(request.order) !== token.tenant) return false;
    return payments.mayRefund(token.user, token.tenant);
  },
});
