import type { ExportFormat, FaultKind, OperatorCommand } from "@fieldbook/lab";
import type { Sizes } from "./setup.ts";

export type ExportOption = Pick<ExportFormat, "id" | "name" | "description">;

/** System metadata, embedded in the page at build time. */
export interface SystemData {
  readonly id: string;
  readonly title: string;
  readonly sizes: Sizes;
  readonly mutants: readonly { readonly id: string; readonly description: string }[];
  readonly survives: readonly FaultKind[];
  /** The available operator commands, by node count. */
  readonly commands: Readonly<Record<number, readonly OperatorCommand[]>>;
  /** A digest of the source files that determine a run's behavior. */
  readonly code: string;
  /** The available export formats. */
  readonly exports: readonly ExportOption[];
}
