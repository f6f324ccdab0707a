import type { FileError } from "@fieldbook/kernel";
import { ContentError } from "../content-error.ts";

/** A warning that doesn't fail `--strict` unless `company` is set. */
export class Advisory extends ContentError {}

/** An edition that passed `--strict` has to keep passing. `company` is as new as the advisories, so it opts in to them. */
export const failsStrict = (warnings: readonly FileError[], company: string | undefined): boolean =>
  warnings.some((warning) => company !== undefined || !(warning instanceof Advisory));
