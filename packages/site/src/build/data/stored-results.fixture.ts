import { useResultStore } from "@fieldbook/content/internal";
import { afterAll, beforeAll } from "vitest";
import { StoredResults } from "./stored-results.ts";

/** Lets one test file's editions share the parsed handbook and unchanged figures, as successive site builds do. */
export function shareResults(): void {
  // Results are only kept if `next` is set. Nothing calls `save`, so that directory is never created.
  beforeAll(() => useResultStore(new StoredResults({ next: "never-saved" })));
  afterAll(() => useResultStore(undefined));
}
