import { exercise } from "fieldbook/exercises";

// Payments calls this for each refund. Return true to approve it.
export const refunds = exercise("confused-deputy", {
  authorize(state, request, payments) {
    if (request.caller !== "billing") return false;
    const token = payments.verify(request.token);
    if (token === undefined) return false;
    return payments.mayRefund(token.user, token.tenant);
  },
});
