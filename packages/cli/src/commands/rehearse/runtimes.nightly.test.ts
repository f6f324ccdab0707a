import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";
import { writeRuntimesIncident } from "./runtimes.fixture.ts";

const { dir } = useTempDir();
const canRun = ["/usr/bin/python3", "/usr/bin/go", "/usr/lib/jvm/default-java/bin/javac"].every(existsSync);

it.skipIf(!canRun)("runs a team's Python, Node.js, Go, and Java services", { timeout: 900_000 }, async () => {
  const { code, out } = await runFieldbookWith({ XDG_STATE_HOME: dir }, "rehearse", ...writeRuntimesIncident(dir));
  expect([code, JSON.parse(out)]).toMatchObject([0, { verdict: "passed" }]);
});
