import { expect, it } from "vitest";
import { findSqliteBug } from "./requirements.ts";

it.for([
  ["24.9.0", "3.50.4", true],
  ["24.14.1", "3.51.2", true],
  ["24.18.1", "3.46.1", true],
  ["24.15.0", "3.51.3", false],
  ["26.0.0", "3.53.1", false],
  ["20.20.2", undefined, false],
] as const)("finds the bug in Node %s with SQLite %s: %s", ([node, sqlite, hasBug]) => {
  expect(findSqliteBug({ node, sqlite })?.includes("Node 24.15 or later") ?? false).toBe(hasBug);
});
