import { storedData } from "../case.ts";
import type { Case, Cases } from "../case.ts";

const probe = (requests: string, ...needs: string[]): Case => ({
  inputs: "probe",
  packages: ["pg"],
  needs: ["postgres", ...needs],
  run: `probe server.mjs ${requests} --env variables.txt --schema schema.sql --json report.json`,
  output: "report.json",
});

const faults = (options: string): Case => ({
  inputs: "faults",
  run: `faults --request 'GET /price' --dependency STOCK_URL --only timeout ${options} --json -- node server.mjs`,
});

const november = "--since 2026-11-01 --until 2026-11-30 --json";
const countTags = (...tags: string[]): Case => ({ tags, run: `delivery ${november}`, values: ["$.deployments"] });
const backtest = (args: string): Case => ({
  inputs: "slo",
  run: `slo backtest ${args} --json`,
  values: ["$.objectives[].results[].alerts[].alert.name"],
});
const backtestRules = (file: string): Case => backtest(`${file} --history history.json`);
const ready = (today: string): Case => ({ inputs: "ready", run: `ready --folder fieldbook --today ${today} --json` });

export const serviceCases: Cases = {
  "probe-atomic-update": probe("atomic.http"),
  "probe-oversell": probe("oversell.http"),
  "probe-parcel-scan": probe("parcel-scan.http"),
  "probe-week-cache": probe("week-cache.http", "redis-server"),

  "faults-timeout": faults("--env TIMEOUT_MS=300 --deadline 3s"),
  "faults-no-timeout": faults("--deadline 1s"),

  "simulate-graph": { inputs: storedData("graphs"), run: "simulate storm.yaml --runs 1 --json" },
  "simulate-comparison": {
    inputs: storedData("graphs"),
    run: "simulate storm.yaml --set services.api.instances=2 --runs 1 --json",
  },
  "simulate-openmetrics": {
    inputs: storedData("graphs"),
    run: "simulate storm.yaml --format openmetrics",
    patterns: { metrics: /^# TYPE (.+)$/gm, labels: /[{,](\w+)=/g },
  },
  "simulate-unknown-service": { inputs: storedData("graphs"), run: "simulate unknown-service.yaml --json" },
  "weak-spots-retry-storm": {
    inputs: storedData("graphs"),
    run: "simulate storm.yaml --weak-spots --threads 1 --json",
  },
  "weak-spots-week": { inputs: storedData("graphs"), run: "simulate week.yaml --weak-spots --threads 1 --json" },

  "import-compose": { inputs: "import", run: "import compose.yaml --json" },
  "import-jaeger": { inputs: "import", run: "import jaeger.json --json" },
  "import-missing-file": { run: "import missing.json --json" },

  "whatif-more-load": {
    inputs: "whatif",
    run: "whatif --history sign-ins.csv --numbers counts --servers 30 --timeout 5s --load +10% --json",
  },
  "whatif-missing-file": { run: "whatif --history missing.csv --json" },

  "slo-detected-incident": backtest("payments.yaml --history payments.csv --numbers counts --incidents detected.jsonl"),
  "slo-missed-incident": backtest("payments.yaml --history payments.csv --numbers counts --incidents missed.jsonl"),
  "slo-prometheus-and-loki": backtestRules("prometheus-and-loki.yaml"),
  "slo-dead-alert": backtestRules("dead-alert.yaml"),
  "slo-rules": { inputs: "slo", run: "slo rules payments.yaml", patterns: { rules: /(?:alert|record): (.+)/g } },
  "slo-rules-missing-file": { run: "slo rules missing.yaml" },

  "ready-valid": ready("2026-12-01"),
  "ready-settled": { ...ready("2026-12-01"), inputs: "ready-settled" },
  "ready-expired": ready("2027-02-01"),
  "ready-init": {
    inputs: "ready",
    run: "ready init shop",
    output: "shop/fieldbook/fieldbook.yaml",
    patterns: { keys: /^ *(\w+):/gm },
  },
  "ready-init-existing": { inputs: "ready", run: "ready init ." },

  "delivery-tags": countTags("v1.0.0", "v1.1.0", "v1.2.0", "v1.3.0"),
  "delivery-v99-to-v100": countTags("v98", "v99", "v100", "v101"),
  "delivery-v-to-release": countTags("v1.0.0", "v1.1.0", "release-1.2.0", "release-1.3.0"),
  "delivery-shop-to-store": countTags("shop-1.0.0", "shop-1.1.0", "store-1.2.0", "store-1.3.0"),
  "delivery-v-to-date": countTags("v1.0.0", "v1.1.0", "2026.11.16", "2026.11.19"),
  "delivery-bare-to-v": countTags("1.0.0", "1.1.0", "v3.0.0", "v3.1.0"),
  "delivery-records": {
    ...countTags("v1.0.0", "v1.1.0", "v1.2.0", "v1.3.0"),
    inputs: "delivery",
    run: `delivery --deploys deploys.csv --incidents incidents.csv ${november}`,
  },
  "delivery-no-repository": { run: `delivery --repo missing ${november}` },

  "rehearse-list": {
    run: "rehearse --json",
    values: ["$.incidents[].name"],
    opaque: ["$.incidents[].missingPackages"],
  },
  "rehearse-runbook": {
    run: "rehearse redis-full --runbook --seed 0 --json",
    opaque: ["$.runs[].steps"],
    needs: ["redis-server"],
  },
  "rehearse-unknown": { run: "rehearse missing --json" },
};
