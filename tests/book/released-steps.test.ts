/** An edition can replace one step with its copy from a release, and that copy only defines what the step did then. */
import { bookDir } from "@fieldbook/book/dir";
import { parseRunbookSteps, readMarkdown } from "@fieldbook/content/runbook-steps";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

/** The functions that each of 0.8.0's steps defined, by the step's ID. */
const releasedFunctions = {
  "find-migration": ["sql", "log"],
  "see-what-clients-get": ["check"],
  "find-expired-files": ["verify", "verify_files"],
  "compare-with-normal-day": ["recent", "eventually"],
  "check-as-customer": ["is_served"],
  "count-sessions": ["backends", "log", "sql"],
  "find-when-delete-started": ["live", "copy"],
  "stage-rows": ["stage"],
  "find-full-volumes": ["on", "sql", "log", "space"],
  "start-postgresql": ["retry"],
  "find-survivors": ["ctl", "on", "show_log", "retry"],
  "find-config-file": ["set_option"],
  "reset-other-members": ["is_voter"],
  "add-other-members": ["revision", "has_caught_up"],
  "confirm-primary-down": ["sql", "log", "stop", "retry"],
  "choose-restore-point": ["on"],
  "replay-wal": ["copy"],
  "start-new-primary": ["start_postgres"],
  "require-standby": ["sql"],
  "find-memory-use": ["count_names"],
};

/** Lists a runbook's shell functions, each with the ID of the step that defines it. */
const listFunctions = (file: string): readonly string[] =>
  parseRunbookSteps(readMarkdown(readFileSync(file, "utf8")).children).flatMap(({ kind, id, code }) =>
    kind === "step" ? [...code.matchAll(/^\w+\(\)/gmu)].map(([name]) => `${id}: ${name}`) : [],
  );

it("defines each of 0.8.0's shell functions in the same step as 0.8.0 did", () => {
  const released = Object.entries(releasedFunctions).flatMap(([id, names]) => names.map((name) => `${id}: ${name}()`));
  const files = globSync("{answers,rehearsals/checkout}/*.md", { cwd: bookDir });
  const current = new Set(files.flatMap((file) => listFunctions(join(bookDir, file))));
  expect(released.filter((item) => !current.has(item))).toEqual([]);
});
