import { exercise } from "fieldbook/exercises";

// Asks whether the user may refund the order’s owner, and ignores the token’s tenant.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    const owner = payments.ownerOf(request.order);
    return owner !== undefined && payments.mayRefund(token.user, owner);
  },
});
