// Runs the Kafka incident's controls without downloading Apache's release. They play a copy of the incident that pins
// a tarball of the same version, which is built from Maven's jars. Set FIELDBOOK_KAFKA_TARBALL to use one that you have.
import { bookDir } from "@fieldbook/book/dir";
import { loadStockIncident, locateStockIncident } from "@fieldbook/content/stock-incidents";
import { createFileIncident, listMissingPackages, listOwnArchives } from "@fieldbook/rehearse";
import { isExpectedGrade, listProblems, loadControls, runControl } from "@fieldbook/rehearse/testing";
import { execFile, spawnSync } from "node:child_process";
import { copyFileSync, cpSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { hashBytes, useEmptyCache } from "./archives/archive.fixture.ts";
import { fetchArchive } from "./archives/fetch-archive.ts";
import { createPlayableIncident, readIncidentFile } from "./read-incident.ts";

const run = promisify(execFile);
const { dir, writeTempFile } = useTempDir();

const name = "kafka-replicas";
const stock = loadStockIncident(bookDir, name);
const release = listOwnArchives(stock)[0]!;
const controls = await loadControls(createFileIncident(stock));

const givenTarball = process.env["FIELDBOOK_KAFKA_TARBALL"];
const tarball = join(dir, "archives", basename(release.url));

function findSkipReason(): string | undefined {
  if (process.platform !== "linux" || listMissingPackages([]).length > 0) return "the sandbox can't run here";
  if (!existsSync("/usr/bin/kcat")) return "kcat isn't installed";
  if (!existsSync("/usr/lib/jvm/default-java/bin/java")) return "default-jre-headless isn't installed";
  if (givenTarball !== undefined || spawnSync("mvn", ["--version"]).status === 0) return undefined;
  return "Maven isn't installed, and FIELDBOOK_KAFKA_TARBALL isn't set";
}

async function buildTarball(): Promise<void> {
  // Apache's URLs end in VERSION/kafka_SCALA-VERSION.tgz.
  const version = basename(dirname(release.url));
  const pom = writeTempFile("pom.xml", readFileSync(join(import.meta.dirname, "testdata", "kafka-pom.xml")));
  const goal = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies";
  await run("mvn", ["-B", "-q", "-f", pom, goal, `-Dkafka.version=${version}`, `-DoutputDirectory=${dir}/kafka/libs`]);
  await run("tar", ["-czf", tarball, "-C", dir, "kafka"]);
}

/** Returns the copy's path. */
function copyIncident(): string {
  const path = locateStockIncident(bookDir, name);
  cpSync(join(dirname(path), name), join(dir, name), { recursive: true });
  const text = readFileSync(path, "utf8").replace(release.sha256, hashBytes(readFileSync(tarball)));
  return writeTempFile(`${name}.md`, text);
}

const skipReason = findSkipReason();
const title = skipReason === undefined ? name : `${name} (${skipReason})`;

// The controls run one at a time, since each starts four JVMs.
describe.skipIf(skipReason !== undefined)(title, () => {
  let copy: string;

  beforeAll(async () => {
    mkdirSync(dirname(tarball));
    if (givenTarball === undefined) await buildTarball();
    else copyFileSync(givenTarball, tarball);
    copy = copyIncident();
  }, 600_000);

  const cases = controls.map((control) => [control.name, control] as const);
  it.for(cases)("grades %s", { timeout: 900_000 }, async ([, control]) => {
    useEmptyCache();
    const file = readIncidentFile(copy);
    const signal = new AbortController().signal;
    await fetchArchive(listOwnArchives(file)[0]!, { fromDir: dirname(tarball), signal, onStage: () => undefined });
    const incident = createPlayableIncident(file);
    const seed = incident.complications.findIndex((variation) => variation.name === control.complication);
    const { checks, output } = await runControl(incident, control, seed);
    const evidence = [output, ...checks.map((check) => `${check.name}: ${check.saw}`)].join("\n");
    expect(listProblems(checks), evidence).toEqual(control.fails);
    expect(isExpectedGrade(control, control.complication, checks), evidence).toBe(true);
  });
});
