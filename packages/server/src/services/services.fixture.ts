import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const chapter = { id: "operate/ducks", title: "Ducks" };
const check = (name: string, description: string) => ({
  id: `operate/ducks#${name}`,
  description,
  evidence: "the log.",
  chapter,
});

/** The format the site build writes. */
const published = {
  list: `- { check: operate/ducks#alerts-raised, claim: some-claim, validDays: 183, loses: time, do: Raise an alert., ask: Who wakes? }
- { check: operate/ducks#backup-restored, claim: some-claim, validDays: 92, loses: data, do: Restore a backup., ask: When? }
- { check: operate/ducks#release-undone, claim: some-claim, validDays: 92, loses: service, do: Undo a release., ask: How long? }
- { check: operate/gone#left-out, claim: some-claim, validDays: 92 }
`,
  checks: [
    check("alerts-raised", "Alerts were raised."),
    check("backup-restored", "A backup was restored."),
    check("release-undone", "A release was undone."),
  ],
  claims: [{ id: "some-claim", description: "It breaks without it.", chapter: "operate/ducks" }],
};

/** Writable directories for a built site and for services. */
export interface ServiceDirs {
  readonly root: string;
  readonly site: string;
  readonly dir: string;
  put(file: string, text: string): void;
}

export function makeServiceDirs(): ServiceDirs {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-services-"));
  const site = join(root, "site");
  const dir = join(root, "services");
  mkdirSync(join(site, "published"), { recursive: true });
  mkdirSync(dir);
  writeFileSync(join(site, "published/readiness.json"), JSON.stringify(published));
  const put = (file: string, text: string): void => writeFileSync(join(dir, file), text);
  put("fieldbook.yaml", "title: Ours\nservices:\n  shop: { owner: team-shop }\n  web:\n");
  return { root, site, dir, put };
}

export const formatRecord = (item: string, overrides: object): string =>
  `${JSON.stringify({ service: "shop", item, result: "passed", at: "2026-12-01", by: "Ada", ...overrides })}\n`;
