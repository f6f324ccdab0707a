import type { ThousandsSeparator } from "./table-numbers.ts";
import type { TextFile } from "../input/text-file.ts";

/** A metrics file. `as` says what it counts, if its series have no useful name. */
export interface MetricsFile extends TextFile {
  readonly as: "total" | "bad" | "good" | undefined;
  /** The thousands separator, for tables where it can't be detected. */
  readonly thousands?: ThousandsSeparator;
}
