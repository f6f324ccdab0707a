import { fragmentLength, hideSecrets, hideSettings, listSettings } from "../requests/secrets.ts";
import type { Result, Step, Variables } from "../types.ts";

/** Hides secrets in notes and in reasons for no verdict, which quote the service's responses and logs. */
export function redactReasons(result: Result, steps: readonly Step[], env: Variables = {}): Result {
  // A short value, such as "1," would garble case IDs and statuses.
  const secrets = steps.flatMap((step) => step.secrets ?? []).filter(([, value]) => value.length >= fragmentLength);
  const hide = (text: string): string => hideSecrets(hideSettings(text, listSettings(env)), secrets);
  return {
    ...result,
    coverage: result.coverage.map((counts) => ({ ...counts, unknown: counts.unknown.map(hide) })),
    unknown: result.unknown.map(hide),
    notes: result.notes.map(hide),
  };
}
