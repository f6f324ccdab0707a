import { UserError } from "@fieldbook/kernel";

/** Thrown for a bug in the simulated system: an exception, a failed assertion, or a message that isn't plain data. */
export class SimulationError extends UserError {
  override readonly name = "SimulationError";
}
