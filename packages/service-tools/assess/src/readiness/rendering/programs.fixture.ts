import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { checkServices } from "../check-services.ts";
import type { ItemResult } from "../item-result.ts";
import type { FactKind, Item } from "../item.ts";
import { readReadinessDir } from "../read-dir.ts";

export type Files = Readonly<Record<string, string>>;

/** Creates a directory that's removed after the test. */
export function createDir(files: Files): string {
  const dir = realpathSync(mkdtempSync(join(tmpdir(), "fieldbook-programs-")));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text, { mode: 0o755 });
  }
  return dir;
}

/** Makes these shell scripts the only programs on the PATH. Each one can write to `$log`, whose path is returned. */
export function stubPrograms(scripts: Files): string {
  const log = join(createDir({ log: "" }), "log");
  const entries = Object.entries(scripts).map(([name, text]) => [name, `#!/bin/sh\nlog='${log}'\n${text}\n`] as const);
  vi.stubEnv("PATH", createDir(Object.fromEntries(entries)));
  onTestFinished(() => void vi.unstubAllEnvs());
  return log;
}

/** Checks the service "web", with one item for each kind of fact. */
export function checkWeb(
  dir: string,
  listed: readonly string[],
  kinds: readonly FactKind[] = ["probe", "limit", "copies"],
) {
  const items = kinds.map((id): Item => ({ id, description: id, evidence: id, shownBy: id }));
  writeFileSync(join(dir, "fieldbook.yaml"), JSON.stringify({ title: "A", services: { web: null }, files: listed }));
  const read = readReadinessDir(dir, items, { checks: new Map(), claims: new Map() }, undefined);
  const findings: readonly ItemResult[] = checkServices(read.declaration, read.evidence, Date.UTC(2027, 0))[0]!
    .findings;
  return {
    findings,
    results: findings.map(({ result }) => result).join(" "),
    warnings: read.skipped.map(({ reason }) => reason).join("\n"),
  };
}

export const healthy = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: {}
  template:
    spec:
      containers:
        - name: web
          image: web
          ports: [{ containerPort: 80 }]
          readinessProbe: { tcpSocket: { port: 80 } }
          resources: { limits: { memory: 1Gi } }
`;
