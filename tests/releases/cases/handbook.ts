import { storedData } from "../case.ts";
import type { Case, Cases } from "../case.ts";

const checkDrill = (file: string): Case => ({
  inputs: storedData("drill"),
  run: `drill check ${file} --runs 1 --json`,
});

const newEdition = "edition new fresh --title Ours --owner Us";
const onNewEdition = (run: string): Case => ({ before: [newEdition], run });

/** A database that 0.5.0 wrote, with one account and one thread. */
const team = { inputs: storedData("data"), env: { FIELDBOOK_DATA: "{dir}/team" } };

/** Restores the same account and thread from a backup in the first release's format. */
const restore = "data restore first-release.sqlite";
const restored = { inputs: storedData("data"), before: [restore] };

const quotedStep = "Raise the barrier by hand before you restart the lane controller.";

export const handbookCases: Cases = {
  "drill-fair": checkDrill("fair.drill.yaml"),
  "drill-harmless": checkDrill("harmless.drill.yaml"),

  "verify-claim": { run: "verify twenty-hard-dependencies --threads 1 --json" },
  "verify-unknown-claim": { run: "verify missing --json" },
  "doctor-chapter": {
    run: "doctor physics/replication --today 2026-12-31 --json",
  },
  "doctor-unknown-ring": { run: "doctor --ring missing --json" },

  "edition-new": { run: newEdition, output: "fresh/edition.yaml", patterns: { keys: /^(\w+):/gm } },
  "edition-new-existing": { inputs: storedData("edition"), run: "edition new ours --title Ours --owner Us" },
  "edition-pin": onNewEdition("edition pin fresh"),
  "edition-pin-missing": { run: "edition pin missing" },
  "edition-blocks": { run: "edition blocks operate/fleet", patterns: { heading: /#the-reconnect-storm\b/g } },
  "edition-blocks-no-page": { run: "edition blocks" },
  "edition-status": onNewEdition("edition status fresh --json"),
  "edition-status-missing": { run: "edition status missing --json" },
  "edition-verify": onNewEdition("edition verify fresh --threads 1 --json"),
  "edition-verify-missing": { run: "edition verify missing --json" },
  "edition-check": { inputs: storedData("edition"), run: "edition check ours" },
  "edition-check-missing": { run: "edition check missing" },
  "edition-test-no-incident": { inputs: "edition-test", run: "edition test . --json" },
  "edition-build-missing": { run: "edition build missing -o site" },

  "propose-rewritten-sentence": {
    inputs: storedData("edition"),
    run: `propose rewritten-sentence.json --edition ours --replace '${quotedStep}' -o fix.patch`,
    output: "fix.patch",
    patterns: { changes: /^[+-]\w.*/gm },
  },
  "propose-missing-file": { run: "propose missing.json -o fix.patch" },

  ...Object.fromEntries(
    ["site", "pdf", "summary", "epub", "html", "zip", "figures"].map((format) => [
      `publish-${format}-existing`,
      { inputs: "site", run: `publish ${format} -o site/index.html` },
    ]),
  ),

  "open-site": { inputs: "site", run: "open site --port {port}", get: ["/", "/missing/"] },
  "open-no-site": { run: "open . --port {port}", get: ["/"] },
  "open-recipe": {
    run: "open --port {port}",
    get: ["/recipes/robust/regions-and-recovery/archive.conf", "/api/v1/threads"],
    patterns: { settings: /\\n(archive_\w+) = /g },
  },
  "open-team-data": { ...team, run: "open --port {port}", get: ["/api/v1/threads"] },
  "serve-site": { inputs: "site", run: "serve site --port {port}", get: ["/", "/api/v1/threads"] },
  "serve-no-site": { run: "serve . --port {port}", get: ["/"] },

  "data-backup": { ...restored, run: "data backup -o team.backup" },
  "data-backup-no-data": { run: "data backup -o team.backup" },
  "data-restore": { inputs: storedData("data"), run: restore },
  "data-restore-missing-file": { run: "data restore missing.backup" },
  "data-export": { ...restored, run: "data export --format json -o threads.json", output: "threads.json" },
  "data-export-no-data": { run: "data export --format json -o threads.json" },
  "data-move-not-postgres": { run: "data move --to copy.sqlite" },
  "data-audit": { ...restored, run: "data audit --json" },
  "data-audit-removed-entries": { ...restored, run: `data audit --kept 9:${"0".repeat(64)} --json` },
  "data-owner-link": {
    ...restored,
    env: { FIELDBOOK_URL: "http://127.0.0.1:4321" },
    run: "data owner-link --email ada@example.org",
  },
  "data-owner-link-bad-email": { run: "data owner-link --email ada" },
  "data-person": { ...restored, run: "data person ada@example.org" },
  "data-person-unknown": { ...restored, run: "data person bob@example.org" },

  "docs-section": { run: "docs robust/overload#backpressure --json" },
  "docs-no-match": { run: "docs zzyzxq --json" },
  "completion-bash": { run: "completion bash" },
  "completion-unknown-shell": { run: "completion missing" },
};
