import { exercise } from "fieldbook/exercises";

// Payments calls this for each refund. Return true to approve it.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    // The order number came from the user, so only our own records can say whose it is.
    if (payments.ownerOf(request.order) !== token.tenant) return false;
    // The token can't know that its user was removed after it was issued.
    return payments.mayRefund(token.user, token.tenant);
  },
});
