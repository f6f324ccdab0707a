import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readCodeOwners } from "./code-owners.ts";

const root = mkdtempSync(join(tmpdir(), "code-owners-"));
afterAll(() => rmSync(root, { recursive: true }));

it.each([
  ["/services/pay-*/", "services/pay-api", "payments"],
  ["/services/pay-*/", "services/cart", "platform"],
  ["/services/pay-???", "services/pay-api", "payments"],
  ["/services/*/", "services/pay-api", "payments"],
  ["/*/pay-api/**", "services/pay-api", "payments"],
  ["services/**/api", "services/pay/eu/api", "payments"],
  ["services/**/*", "services/pay-api", "payments"],
  ["pay-*", "services/pay-api/src", "payments"],
  [String.raw`/pay\ api/`, "pay api", "payments"],
  ["/pay-api/", "services/pay-api", "platform"],
  ["/Services/", "services/pay-api", "platform"],
  ["/services/*", "services/pay-api", "platform"],
  ["/services/*/*", "services/pay/api", "platform"],
  ["/*", "services", "platform"],
  ["/*", "", "payments"],
  ["*.yaml", "services", "platform"],
  ["/services/", "", "platform"],
])("with a rule for %s, %j belongs to %s", (pattern, dir, owner) => {
  writeFileSync(join(root, "CODEOWNERS"), `* @example/platform\n${pattern} @example/payments\n`);
  expect(readCodeOwners(root, dir)).toEqual([owner]);
});
