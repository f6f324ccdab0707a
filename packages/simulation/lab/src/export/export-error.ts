import { UserError } from "@fieldbook/kernel";

/** Thrown when a run can't be exported. The message says how to fix it. */
export class ExportError extends UserError {
  override readonly name = "ExportError";
}
