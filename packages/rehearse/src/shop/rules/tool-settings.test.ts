import { expect, it } from "vitest";
import { isHarmless } from "./allowances.ts";
import { compareFacts, describeChange } from "./facts.ts";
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
  ["repo1-retention-full=2", "[global:backup]\nrepo1-retention-full=1\n[global]\nrepo1-retention-full=2", ["damage"]],
  ["", "expire-auto=y\nrepo1-retention-full-type=count", []],
  ["", "archive-push-queue-max=1MB", ["damage"]],
  ["", "repo1-retention-archive=1\narchive-check=n", ["damage", "damage"]],
  ["", "process-max=4\narchive-async=y\nexpire-auto=n", ["shown", "shown", "shown"]],
  ["", "repo2-path=/mnt/copy\nrepo2-retention-full=2", ["shown", "shown"]],
  ["", "[users]\nindexer = max_user_connections=2\napp = pool_mode=session", ["shown", "damage"]],
])("grades a change from %j to %j as %j", (before, after, expected) => {
  const changes = compareFacts([parseToolSettings("tool", before)], parseToolSettings("tool", after));
  expect(changes.map((change) => (isHarmless(change) ? "shown" : "damage"))).toEqual(expected);
});

it("describes a new option as a change from its default", () => {
  expect(compareFacts([[]], parseToolSettings("PgBouncer", "default_pool_size = 1")).map(describeChange)).toEqual([
    "PgBouncer's default_pool_size changed from the default to 1",
  ]);
});
