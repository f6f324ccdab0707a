import { exercise } from "fieldbook/exercises";

// `left` is the number of free seats, and `effects` records each trip's outcome.
export const bookings = exercise("cancelled-trip", {
  // Book seats for a trip.
  step(state, { src, body }, ctx) {
    const { service } = state;
    const { saga, seats } = body;
    const previous = service.effects.get(saga)?.outcome;
    if (previous === "undone") return;
    if (previous !== undefined) {
      ctx.send(src, { type: previous === "done" ? "step-done" : "step-refused", saga });
      return;
    }
    const hasSeats = service.left >= seats;
    if (hasSeats) service.left -= seats;
    service.effects.set(saga, { outcome: hasSeats ? "done" : "refused", seats });
    ctx.send(src, { type: hasSeats ? "step-done" : "step-refused", saga });
  },

  // Cancel a trip's booking.
  compensate(state, { src, body }, ctx) {
    const { service } = state;
    const { saga, seats } = body;
    const previous = service.effects.get(saga)?.outcome;
    if (previous === "done") service.left += seats;
    if (previous !== "refused") service.effects.set(saga, { outcome: "undone", seats });
    ctx.send(src, { type: "compensated", saga });
  },
});
