export type Tab = "lesson" | "production" | "practice" | "manager" | "executive";

/**
 * The sections that start a tab, by heading ID. The lesson ends at the first of them, and any other section stays in
 * the tab of the one before it.
 */
export const tabsBySection: ReadonlyMap<string, Tab> = new Map([
  ["in-production", "production"],
  ["limits", "production"],
  ["try-it-yourself", "practice"],
]);
