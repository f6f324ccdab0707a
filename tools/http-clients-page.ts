// Generates docs/reference/http-clients.md from the stored results.
import { clientSettings } from "@fieldbook/faults";
import { readFileSync, writeFileSync } from "node:fs";
import type { StoredClient, StoredFinding, StoredResults } from "./manuals/http-clients.ts";
import { resultsFile, settingsLanguages } from "./manuals/http-clients.ts";
import { repoPath } from "./shared/paths.mjs";

const find = ({ findings }: StoredClient, check: string, method = "GET"): StoredFinding | undefined =>
  findings.find((finding) => finding.check === check && finding.request.startsWith(method));

/** Formats a finding, unless it's unknown or wasn't measured. */
const formatCell = (finding: StoredFinding | undefined, format: (known: StoredFinding) => string): string =>
  finding === undefined ? "–" : finding.result === "unknown" ? "unknown" : format(finding);

function formatLimit({ facts }: StoredFinding): string {
  if (facts?.timeoutMs === undefined) return "**none**";
  return `${facts.attempts === 1 ? "" : `${facts.attempts!} × `}${Math.round(facts.timeoutMs / 1000)} s`;
}

const formatAttempts = ({ facts, result }: StoredFinding): string =>
  result === "failed" ? `**${facts!.attempts!}**` : String(facts!.attempts!);

const formatPassFail = (yes: string, no: string) => (finding: StoredFinding) =>
  finding.result === "passed" ? yes : `**${no}**`;

function buildRow(client: StoredClient): string[] {
  const formatByMethod = (check: string): string =>
    ["GET", "POST"].map((method) => formatCell(find(client, check, method), formatAttempts)).join(" / ");
  return [
    [client.name, client.version ?? []].flat().join(" "),
    client.runtime,
    formatCell(find(client, "timeout"), formatLimit),
    formatCell(find(client, "slow-body"), formatLimit),
    formatByMethod("retries"),
    formatCell(find(client, "jitter"), formatPassFail("yes", "little or none")),
    formatCell(find(client, "retry-after"), formatPassFail("obeyed", "ignored")),
    formatByMethod("lost-reply"),
  ];
}

/** Aligns the columns as the formatter would. */
function formatTable(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const lines = [rows[0]!, widths.map((width) => "-".repeat(width)), ...rows.slice(1)];
  return lines.map((row) => `| ${row.map((text, column) => text.padEnd(widths[column]!)).join(" | ")} |`).join("\n");
}

function formatSettingsTable(): string {
  const rows = clientSettings.flatMap(({ id, language, fixes }) =>
    fixes.map(({ checks, setting }) => [
      `\`${id}\``,
      settingsLanguages[language].label,
      checks.map((check) => `\`${check}\``).join(", "),
      setting,
    ]),
  );
  return formatTable([["Client", "Language", "Fixes", "Setting"], ...rows]);
}

export function formatClientsPage(): string {
  const { clients, waitSeconds } = JSON.parse(readFileSync(resultsFile, "utf8")) as StoredResults;
  const countFailing = (check: string, method?: string): number =>
    clients.filter((client) => find(client, check, method)?.result === "failed").length;
  const header = [
    "Client",
    "Runtime",
    "Timeout",
    "Slow body ends after",
    "Attempts on 503",
    "Jitter",
    "`Retry-After`",
    "Attempts on a lost response",
  ];
  const dates = [...new Set(clients.map(({ date }) => date))].join(" and ");
  return `# What your HTTP client does by default

Of these ${clients.length} clients, ${countFailing("timeout")} have no timeout, and ${countFailing("slow-body")} have no limit on a slow response body. When a response is lost, ${countFailing("lost-reply", "POST")} resend a POST without an idempotency key. [\`fieldbook faults\`](../guides/faults.md) measured each one with its default settings on ${dates}.

${formatTable([header, ...clients.map(buildRow)])}

- Pairs are GET / POST. Bold marks a failed check, and a dash means that the client doesn't retry a 503.
- **None** means that the call was still waiting after ${waitSeconds} s.
- A **slow body** arrives at one byte per 100 ms, which never trips a read timeout.
- A **lost response** is a connection that closes after the server has handled the call. The client had already made calls, so most were reusing a connection, which some treat as a reason to retry.
- **Unknown** means that the measurement was indistinguishable from noise.

The handbook explains the fixes in [Timeouts, retries, and idempotency](../../book/robust/timeouts-retries-idempotency.md) and [Slow response bodies](../../book/robust/connections.md#slow-response-bodies). Defaults change, so run \`fieldbook faults\` on your own service.

## Settings that fix them

When a check fails, the report names the setting from this table, which also covers SDKs and database drivers. The values suit callers that wait 3 s, so scale them to your own deadline. Disabling retries passes the retry checks, but your callers then see every transient error.

${formatSettingsTable()}

A server-side timeout, such as PostgreSQL's \`statement_timeout\`, ends a slow query but doesn't help when the server is frozen. Set both.

## Method

Each client runs in a [minimal server](../examples/http-clients) that makes one call per request to a stub on loopback, over HTTP/1.1. Times are rounded to seconds. This page is generated from [the stored findings](../examples/http-clients/results.json). To measure again, install Python, Go, a JDK, and Maven, then run:

\`\`\`sh
node tools/measure-http-clients.ts
node tools/http-clients-page.ts
\`\`\`

Each setting was applied to [another minimal server](../examples/client-settings), which pins the client versions. Its checks [failed without the setting and passed with it](../examples/client-settings/results.json), against an HTTPS stub or a real PostgreSQL, MariaDB, Redis, or gRPC server. To confirm them again, also install Ruby, Bundler, and the MariaDB client headers:

\`\`\`sh
export DATABASE_URL=postgres://app:app@127.0.0.1:5432/test REDIS_URL=redis://127.0.0.1:6379
export MYSQL_URL=mysql://app:app@127.0.0.1:3306/test
node tools/confirm-client-settings.ts install /tmp/clients
node tools/confirm-client-settings.ts run /tmp/clients # add client names to run only those
\`\`\`
`;
}

if (import.meta.main) writeFileSync(repoPath("docs", "reference/http-clients.md"), formatClientsPage());
