// node tools/manuals/make-delivery-example.ts DIR: generates a fictional company's repository and deployment records.
import { keyedRandom } from "@fieldbook/kernel";
import { requireGit } from "@fieldbook/processes/git";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const seed = 27;
const hour = 3_600_000;
const day = 24 * hour;
const startTime = Date.UTC(2026, 8, 1);
const days = 91;

/** Changes per business day, days between deployments, and the percentage of deployments that fail. */
const services = {
  config: { changes: 1.2, every: 1, breaks: 8 },
  firmware: { changes: 0.7, every: 42, breaks: 0 },
  gateway: { changes: 0.8, every: 4, breaks: 15 },
  payments: { changes: 1.5, every: 2, breaks: 12 },
  radius: { changes: 0.4, every: 7, breaks: 10 },
  telemetry: { changes: 0.9, every: 3, breaks: 20 },
} as const;

type Name = keyof typeof services;
const names = Object.keys(services) as Name[];

const random = keyedRandom(seed);
const streams = { changes: 1, written: 2, review: 3, deployment: 4, breaks: 5, repair: 6, report: 7 };
const isWorkday = (date: number): boolean => ![0, 6].includes(new Date(startTime + date * day).getUTCDay());

interface Commit {
  readonly service: Name;
  readonly subject: string;
  readonly authoredAt: number;
  readonly committedAt: number;
}

interface Deployment {
  readonly service: Name;
  readonly at: number;
  readonly kind: "planned" | "hotfix" | "rollback";
}

interface Incident {
  readonly service: Name;
  readonly at: number;
  readonly resolvedAt: number | undefined;
  readonly deployment: string;
}

function planCommits(service: Name, index: number): Commit[] {
  const { changes } = services[service];
  return Array.from({ length: days }, (_, date) => date)
    .filter(isWorkday)
    .flatMap((date) => {
      const count = Math.floor(changes + random.unit(streams.changes, index, date));
      return Array.from({ length: count }, (_, change) => {
        const authoredAt = startTime + date * day + (7 + 9 * random.unit(streams.written, index, date, change)) * hour;
        const review = 30 * random.unit(streams.review, index, date, change) ** 2;
        const subject = `${service}: change ${date}.${change + 1}`;
        return { service, subject, authoredAt, committedAt: authoredAt + (0.2 + review) * hour };
      });
    });
}

/** Generates one service's deployments, follow-up fixes, and incidents. */
function planService(service: Name, index: number) {
  const { every, breaks: failurePercent } = services[service];
  const commits = planCommits(service, index);
  const deployments: Deployment[] = [];
  const incidents: Incident[] = [];
  for (let date = index % 3; date < days; date += every) {
    if (!isWorkday(date)) continue;
    const at = startTime + date * day + (9 + 6 * random.unit(streams.deployment, index, date)) * hour;
    deployments.push({ service, at, kind: "planned" });
    if (!random.chance(failurePercent * 10_000, streams.breaks, index, date)) continue;
    const repairedAt = at + (0.3 + 5 * random.unit(streams.repair, index, date) ** 2) * hour;
    const isRollback = random.chance(500_000, streams.repair, index, date, 1);
    if (!isRollback) {
      const authoredAt = repairedAt - hour / 5;
      commits.push({
        service,
        subject: `${service}: hotfix`,
        authoredAt,
        committedAt: authoredAt + hour / 20,
      });
    }
    deployments.push({ service, at: repairedAt, kind: isRollback ? "rollback" : "hotfix" });
    // Some failures go unreported, and some reports don't name the deployment.
    if (random.chance(250_000, streams.report, index, date)) continue;
    const deployment = random.chance(600_000, streams.report, index, date, 1) ? `${service}-${date}` : "";
    incidents.push({ service, at: at + hour / 6, resolvedAt: repairedAt + hour / 10, deployment });
  }
  return { commits, deployments, incidents };
}

const run = (args: readonly string[], input = ""): string => String(requireGit(".", args, { input }));

/** Formats the commits for `git fast-import`, on one branch and with reproducible hashes. */
function formatHistory(commits: readonly Commit[]): string {
  const seconds = (time: number): string => `${Math.floor(time / 1000)} +0000`;
  const person = "Generated <generated@beacon.example>";
  const stream = commits.map(({ service, subject, authoredAt, committedAt }, index) =>
    [
      "commit refs/heads/main",
      `mark :${index + 1}`,
      `author ${person} ${seconds(authoredAt)}`,
      `committer ${person} ${seconds(committedAt)}`,
      `data ${subject.length}`,
      subject,
      `M 644 inline services/${service}/version`,
      `data ${String(index).length}`,
      String(index),
      "",
    ].join("\n"),
  );
  return stream.join("\n");
}

/** @returns The hash of each commit. */
function writeRepository(dir: string, commits: readonly Commit[]): readonly string[] {
  mkdirSync(dir, { recursive: true });
  run(["init", "--quiet", "--initial-branch=main", "--object-format=sha1", dir]);
  run(["-C", dir, "fast-import", "--quiet", "--export-marks=.git/marks"], formatHistory(commits));
  const marks = readFileSync(join(dir, ".git", "marks"), "utf8")
    .trim()
    .split("\n");
  const hashes = new Map(marks.map((line) => line.split(" ") as [string, string]));
  return commits.map((_, index) => hashes.get(`:${index + 1}`)!);
}

/** Formats a time in the Berlin time zone, as a pipeline there would. Daylight saving time ends on October 25. */
function formatBerlinTime(time: number): string {
  const hours = time < Date.UTC(2026, 9, 25, 1) ? 2 : 1;
  return `${new Date(time + hours * hour).toISOString().slice(0, 19)}+0${hours}:00`;
}

const formatUtcTime = (time: number): string => `${new Date(time).toISOString().slice(0, 19)}Z`;

/** Returns a deployment's log lines, with realistic quirks. */
function buildRecords({ service, at, kind }: Deployment, commit: string): readonly object[] {
  const date = Math.floor((at - startTime) / day);
  const planned = kind === "planned";
  const record = {
    id: `${service}-${date}${planned ? "" : `-${kind}`}`,
    service,
    environment: "production",
    commit: service === "telemetry" ? commit.slice(0, 9) : commit,
    at: service === "payments" ? formatBerlinTime(at) : formatUtcTime(at),
    result: "success",
    ...(kind === "hotfix" ? { planned } : {}),
    generated: true,
  };
  // Quirks: a duplicate message, a failed attempt, a test environment, and a second region 15 minutes later.
  if (service === "config" && date % 10 === 0) return [record, record];
  if (service === "payments" && date % 14 === 0) {
    return [{ ...record, id: `${record.id}-first`, at: formatBerlinTime(at - hour / 2), result: "failure" }, record];
  }
  if (service === "telemetry") return [{ ...record, id: `${record.id}-staging`, environment: "staging" }, record];
  if (service !== "gateway") return [record];
  const regions = ["production-eu", "production-us"];
  return regions.map((environment, region) => ({
    ...record,
    id: `${record.id}-${environment.slice(-2)}`,
    environment,
    at: formatUtcTime(at + (region * hour) / 4),
  }));
}

const formatGermanTime = (time: number): string => {
  const [date = "", clock = ""] = new Date(time).toISOString().split("T");
  return `${date.split("-").toReversed().join(".")} ${clock.slice(0, 5)}`;
};

/** Creates the repository. @returns The records, as stored in the edition. */
export function makeDeliveryExample(dir: string): Readonly<Record<"history" | "deploys" | "incidents", string>> {
  const plans = names.map(planService);
  const commits = plans.flatMap((plan) => plan.commits).toSorted((a, b) => a.committedAt - b.committedAt);
  const hashes = writeRepository(dir, commits);
  const lines = plans.flatMap(({ deployments }) => {
    let last = "";
    let before = "";
    return deployments.flatMap((deployment) => {
      const newest = hashes[commits.findLastIndex(({ committedAt }) => committedAt <= deployment.at)] ?? hashes[0]!;
      const commit = deployment.kind === "rollback" ? before : newest;
      [before, last] = [deployment.kind === "rollback" ? before : last, commit];
      return buildRecords(deployment, commit || last).map((record) => ({ at: deployment.at, record }));
    });
  });
  const rows = plans
    .flatMap((plan) => plan.incidents)
    .toSorted((a, b) => a.at - b.at)
    .map(({ service, at, resolvedAt, deployment }, index) => {
      const resolved = resolvedAt === undefined ? "" : formatGermanTime(resolvedAt);
      return [`INC-${index + 1}`, service, formatGermanTime(at), resolved, deployment, "yes"].join(";");
    });
  return {
    history: formatHistory(commits),
    deploys: lines
      .toSorted((a, b) => a.at - b.at)
      .map(({ record }) => `${JSON.stringify(record)}\n`)
      .join(""),
    incidents: `Number;Service;Started at;Resolved at;Caused by;Generated\n${rows.join("\n")}\n`,
  };
}

const isMain = process.argv[1] === fileURLToPath(import.meta.url);
if (isMain) {
  const [, , dir] = process.argv;
  if (dir === undefined) throw new Error("Pass the directory to write the repository to.");
  const { history, deploys, incidents } = makeDeliveryExample(dir);
  const records = fileURLToPath(new URL("../../editions/beacon-wireless/delivery/", import.meta.url));
  mkdirSync(records, { recursive: true });
  writeFileSync(new URL("../../docs/examples/beacon-commits.txt", import.meta.url), history);
  writeFileSync(join(records, "deploys.jsonl"), deploys);
  writeFileSync(join(records, "incidents.csv"), incidents);
}
