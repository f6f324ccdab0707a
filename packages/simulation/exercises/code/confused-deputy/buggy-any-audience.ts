import { exercise } from "fieldbook/exercises";

// Accepts tokens that were issued for other services.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (!token.scopes.includes("refund")) return false;
    if (payments.ownerOf(request.order) !== token.tenant) return false;
    return payments.mayRefund(token.user, token.tenant);
  },
});
