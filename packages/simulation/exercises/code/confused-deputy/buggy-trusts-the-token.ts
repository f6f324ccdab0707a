import { exercise } from "fieldbook/exercises";

// Never asks whether the user still has the permission.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    if (token.audience !== "payments") return false;
    if (!token.scopes.includes("refund")) return false;
    return payments.ownerOf(request.order) === token.tenant;
  },
});
