import { exercise } from "fieldbook/exercises";

// Compares the order with a tenant that the user chose.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    if (payments.ownerOf(request.order) !== request.tenant) return false;
    return payments.mayRefund(token.user, token.tenant);
  },
});
