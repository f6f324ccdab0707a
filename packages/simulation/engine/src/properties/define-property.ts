import { UserError } from "@fieldbook/kernel";
import { findRenamedField } from "@fieldbook/kernel/internal";
import type { Property } from "../system/system.ts";

/**
 * Defines a property outside a system, so that several systems or workloads can share it.
 *
 * @throws UserError if it uses an old field name.
 */
export function defineProperty<State>(property: Property<State>): Property<State> {
  const problem = findRenamedField(property, { says: "description" });
  if (problem !== undefined) throw new UserError(`The property "${property.id}" ${problem}.`);
  return property;
}
