// Installs the clients in docs/examples/http-clients, runs `fieldbook faults` on each, and stores the findings.
// Needs npm, Python, Go, a JDK, and Maven. Then run: node tools/http-clients-page.ts
import { applyGate, formatJson, resolveConfig, runFaults } from "@fieldbook/faults";
import type { ExperimentName } from "@fieldbook/faults";
import { execSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { HttpClient, StoredClient, StoredFinding, StoredResults } from "./manuals/http-clients.ts";
import { clients, examplesDir, languages, resultsFile } from "./manuals/http-clients.ts";

/** Above five minutes, the longest default timeout among these clients. */
const waitSeconds = 320;

const dir = mkdtempSync(join(tmpdir(), "fieldbook-http-clients-"));
const runShell = (language: string, command: string): string =>
  execSync(command, { cwd: join(dir, language), encoding: "utf8" });

async function measure(
  { language, id }: HttpClient,
  request: string[],
  only: ExperimentName[],
): Promise<StoredFinding[]> {
  const file = { path: join(dir, language, "faults.yaml"), text: `start: ${languages[language].start} ${id}` };
  const config = resolveConfig(file, { request, dependency: ["API_URL"], wait: `${waitSeconds}s` });
  const report = applyGate(await runFaults(config, { only, instances: 4 }), config);
  console.log(`${language} ${id}: ${only.join(", ")}`);
  const { findings } = JSON.parse(formatJson(report)) as { findings: StoredFinding[] };
  return findings.map(({ check, request: name, result, summary, facts }) => ({
    check,
    request: name,
    result,
    summary,
    facts,
  }));
}

async function measureAll(): Promise<StoredClient[]> {
  const runtimes = new Map<string, string>();
  for (const [language, { label, install, version }] of Object.entries(languages)) {
    runShell(language, install);
    runtimes.set(language, `${label} ${/\d+(\.\d+)+/.exec(runShell(language, version))![0]}`);
  }
  // These mostly wait, so they can overlap. Retries are sensitive to noise, so they run one client at a time.
  const timeouts = Promise.all(
    clients.map(async (client, index) => {
      await sleep(index * 4000);
      return measure(client, ["GET /read"], ["timeout", "slow-body"]);
    }),
  );
  await sleep(clients.length * 4000);
  const retries: StoredFinding[][] = [];
  for (const client of clients)
    retries.push(await measure(client, ["GET /read", "POST /write"], ["retries", "lost-reply"]));
  return (await timeouts).map((findings, index) => {
    const { name, language, version } = clients[index]!;
    return {
      name,
      version: version?.exec(readFileSync(join(dir, language, languages[language].manifest), "utf8"))![1],
      runtime: runtimes.get(language)!,
      date: new Date().toISOString().slice(0, 10),
      findings: [...findings, ...retries[index]!],
    };
  });
}

try {
  cpSync(examplesDir, dir, { recursive: true });
  const measured = await measureAll();
  const results: StoredResults = {
    waitSeconds,
    cores: availableParallelism(),
    load: Math.round(loadavg()[1]!),
    clients: measured,
  };
  writeFileSync(resultsFile, `${JSON.stringify(results, undefined, 2)}\n`);
} finally {
  rmSync(dir, { recursive: true, force: true });
}
