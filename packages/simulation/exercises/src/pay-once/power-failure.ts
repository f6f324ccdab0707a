import type { Handlers } from "../exercise.ts";
import type { ExerciseContext } from "../exercise-context.ts";
import type { PaymentState } from "./payment-service.ts";

/**
 * Injects one power failure between two writes to the account in the same request, so that code that relies on both
 * writes fails. Any response after the second write is never sent.
 */
export const withPowerFailure = (readerHandlers: Handlers): Handlers =>
  Object.fromEntries(
    Object.entries(readerHandlers).map(([name, handler]) => [
      name,
      (rawState, request, ctx) => {
        const state = rawState as PaymentState;
        const writes: PaymentState["account"][] = [];
        const deferredReplies: (() => void)[] = [];
        const stateProxy = new Proxy(state, {
          set(target, field, value) {
            if (field === "account") writes.push(value as PaymentState["account"]);
            return Reflect.set(target, field, value);
          },
        });
        const reply: ExerciseContext["reply"] = (...response) => {
          if (writes.length < 2) (ctx as ExerciseContext).reply(...response);
          else deferredReplies.push(() => (ctx as ExerciseContext).reply(...response));
        };
        handler(stateProxy, request, withReply(ctx as ExerciseContext, reply));
        if (writes.length > 1 && state["lostPower"] !== true) {
          state.account = writes[0]!;
          state["lostPower"] = true;
        } else for (const response of deferredReplies) response();
      },
    ]),
  );

/** Returns the context with a different `reply`. */
export const withReply = (ctx: ExerciseContext, reply: ExerciseContext["reply"]): ExerciseContext =>
  new Proxy(ctx, {
    get(target, name) {
      if (name === "reply") return reply;
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? (value.bind(target) as unknown) : value;
    },
  });
