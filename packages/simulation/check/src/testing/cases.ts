/**
 * Returns a property test's number of runs and its timeout in milliseconds. FIELDBOOK_CASES overrides the default
 * number.
 */
export function readFuzzSettings(
  { FIELDBOOK_CASES }: Readonly<Record<string, string | undefined>>,
  defaultRuns: number,
): { readonly runs: number; readonly timeout: number } {
  const runs = Number(FIELDBOOK_CASES ?? defaultRuns);
  return { runs, timeout: 30_000 + 20 * runs };
}
