// Runs `fieldbook faults` before and after each setting that its advice names, and stores both results.
// docs/reference/http-clients.md has the commands.
import { checks, clientSettings, resolveConfig, runFaults } from "@fieldbook/faults";
import type { ClientSettings } from "@fieldbook/faults";
import { freePort, Supervisor } from "@fieldbook/processes";
import { execSync } from "node:child_process";
import { cpSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Confirmation } from "./manuals/http-clients.ts";
import { confirmationsFile, readConfirmations, settingsDir, settingsLanguages } from "./manuals/http-clients.ts";

const [step, dir, ...ids] = process.argv.slice(2);
if (dir === undefined || (step !== "install" && step !== "run"))
  throw new Error("Usage: confirm-client-settings.ts install DIR, then confirm-client-settings.ts run DIR [CLIENT...]");
const workDir = resolve(dir);
const grpcPort = await freePort();

function describeDependency({ id, protocol }: ClientSettings): object {
  if (protocol === undefined) return { tls: true, stub: { active: true } };
  if (protocol.test("h2")) return { address: `127.0.0.1:${grpcPort}` };
  const variable = protocol.test("redis:") ? "REDIS_URL" : protocol.test("mysql:") ? "MYSQL_URL" : "DATABASE_URL";
  if (process.env[variable] === undefined) throw new Error(`Set ${variable} to a disposable server on loopback.`);
  return { address: process.env[variable], optional: id === "ioredis" };
}

async function confirm(client: ClientSettings, fix: ClientSettings["fixes"][number]): Promise<Confirmation[]> {
  const { id, language } = client;
  const only = fix.checks.map((check) => checks[check].experiment);
  const run = async (applied: string) => {
    const text = JSON.stringify({
      start: `${settingsLanguages[language].start} ${id} ${applied}`,
      env: { AWS_EC2_METADATA_DISABLED: "true", JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1" },
      requests: [{ send: "POST /", headers: { "Idempotency-Key": "{id}" } }],
      dependencies: { TARGET_URL: describeDependency(client) },
      deadline: "3 s",
      wait: only.includes("half-open") ? "20 s" : "10 s",
    });
    const config = resolveConfig({ path: join(workDir, language, "faults.yaml"), text }, {});
    return (await runFaults(config, { only, instances: 2 })).findings;
  };
  const runs = [await run("none"), await run(fix.checks[0]!)];
  return fix.checks.map((check) => {
    const [before, after] = runs.map((findings) => findings.find((finding) => finding.check === check));
    const describe = (finding: typeof before): string =>
      finding ? `${finding.result}: ${finding.summary}` : "not checked";
    const advised = before?.hint?.includes(fix.setting.replaceAll("`", "")) ?? false;
    return { client: id, check, setting: fix.setting, advised, before: describe(before), after: describe(after) };
  });
}

async function confirmAll(): Promise<void> {
  const supervisor = new Supervisor("client-settings");
  try {
    supervisor.start(join(workDir, "go", "server"), [], { env: { PORT: String(grpcPort) } });
    for (const client of clientSettings.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
      const results: Confirmation[] = [];
      for (const fix of client.fixes) results.push(...(await confirm(client, fix)));
      for (const { check, before, after } of results) console.log(`${client.id} ${check}\n  ${before}\n  ${after}`);
      const all = [...readConfirmations().filter((stored) => stored.client !== client.id), ...results];
      const sorted = all.toSorted((a, b) => a.client.localeCompare(b.client));
      writeFileSync(confirmationsFile, `${JSON.stringify(sorted, undefined, 2)}\n`);
    }
  } finally {
    await supervisor.close();
  }
}

if (step === "run") await confirmAll();
else {
  cpSync(settingsDir, workDir, { recursive: true });
  for (const [language, { install }] of Object.entries(settingsLanguages))
    execSync(install, { cwd: join(workDir, language), stdio: "inherit" });
}
