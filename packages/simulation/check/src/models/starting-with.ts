import type { Value } from "../history.ts";
import type { NamedModel } from "../model.ts";

/**
 * Returns a built-in model with a different initial state. Each model's description says what the value means.
 *
 * @throws ModelError if the value isn't a valid state.
 * @example
 * startingWith(models.register, 0); // a register that starts at 0
 */
export function startingWith(model: NamedModel<Value>, initial: Value): NamedModel<Value> {
  if (model.startingWith !== undefined) return model.startingWith(initial);
  const { evidence } = model;
  return { ...model, initial, ...(evidence === undefined ? {} : { evidence: { ...evidence, initially: initial } }) };
}
