import { expect, it } from "vitest";
import { isHarmless } from "./allowances.ts";
import { compareFacts } from "./facts.ts";
import { parseToolSettings } from "./tool-settings.ts";

it.each([
  ["pool_mode = transaction", "; pool_mode = session\n pool_mode=transaction ", []],
  ["[databases]\nshop = host=db1", "[databases]\nshop = host=db2", []],
  ["pool_mode = transaction", "pool_mode = transaction\npool_mode = session", ["damage"]],
  ["auth_type = trust", "# auth_type = trust", ["damage"]],
  ["server_login_retry = 1", "server_login_retry = 5\ndefault_pool_size = 5", ["shown", "shown"]],
  ["repo1-retention-full=2", "repo1-retention-full=1", ["damage"]],
  ["repo1-retention-full=2", "repo1-retention-full=10", ["shown"]],
  ["repo1-retention-full=2", "", ["shown"]],
  ["pg1-path=/var/lib/main", "pg1-path=/mnt/main", ["shown"]],
])("grades a change from %j to %j as %j", (before, after, expected) => {
  const changes = compareFacts([parseToolSettings("tool", before)], parseToolSettings("tool", after));
  expect(changes.map((change) => (isHarmless(change) ? "shown" : "damage"))).toEqual(expected);
});
