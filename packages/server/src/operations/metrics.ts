import { release } from "@fieldbook/installation/release";
import type { Context } from "hono";
import { formatFailedSignIns } from "../accounts/failed-sign-ins.ts";
import type { Store } from "../data/store.ts";
import { requestCounts } from "./request-counts.ts";
import { readData, readMail } from "./state.ts";

type Gauge = readonly [name: string, help: string, value: number];

const formatGauge = ([name, help, value]: Gauge): string =>
  `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${name} ${value}\n`;

/** Sends the metrics in the Prometheus text format. Without `databaseGauges`, the database is reported as down. */
function send(context: Context, databaseGauges?: readonly Gauge[]): Response {
  const gauges: readonly Gauge[] = [
    ["process_resident_memory_bytes", "Resident memory in bytes.", process.memoryUsage.rss()],
    ["process_start_time_seconds", "When this process started.", Math.round(Date.now() / 1_000 - process.uptime())],
    ["fieldbook_database_up", "1 if the database responds, and otherwise 0.", databaseGauges === undefined ? 0 : 1],
    ...(databaseGauges ?? []),
  ];
  const info = `# TYPE fieldbook_info gauge\nfieldbook_info{version="${release}"} 1\n`;
  const text = `${info}${gauges.map(formatGauge).join("")}${formatFailedSignIns()}${requestCounts.format()}`;
  return context.text(text, 200, { "Content-Type": "text/plain; version=0.0.4", "Cache-Control": "no-store" });
}

/** Sends the metrics that don't come from the database. */
export const sendOutageMetrics = (context: Context): Response => send(context);

export async function sendMetrics(context: Context, store: Store, sendsMail: boolean): Promise<Response> {
  const data = await readData(store);
  const mail = sendsMail ? await readMail(store) : null;
  const waitedMs = mail === null || mail.oldestWaiting === null ? 0 : Math.max(0, store.now() - mail.oldestWaiting);
  return send(context, [
    ["fieldbook_data_bytes", "Size of the database.", data.bytes],
    ["fieldbook_people", "Users with a discussion profile.", data.people],
    ["fieldbook_threads", "Threads.", data.threads],
    ["fieldbook_posts", "Posts.", data.posts],
    ["fieldbook_mail_waiting", "Notifications and invitations queued for email.", mail?.waiting ?? 0],
    ["fieldbook_mail_waiting_seconds", "Age of the oldest queued email.", waitedMs / 1_000],
    ["fieldbook_mail_given_up", "Notifications and invitations that couldn't be emailed.", mail?.givenUp ?? 0],
  ]);
}
