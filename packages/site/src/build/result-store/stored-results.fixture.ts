import { useResultStore } from "@fieldbook/content/browser";
import { afterAll, beforeAll } from "vitest";
import { StoredResults } from "./stored-results.ts";

// Results are only kept if `next` is set. Nothing calls `save`, so that directory is never created.
const results = new StoredResults({ next: "never-saved" });

/** Lets the editions of a worker's test files share the parsed handbook and unchanged figures, as successive site builds do. */
export function shareResults(): void {
  beforeAll(() => useResultStore(results));
  afterAll(() => useResultStore(undefined));
}
