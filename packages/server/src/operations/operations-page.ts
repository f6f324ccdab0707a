import { Hono } from "hono";
import type { Context } from "hono";
import { canManageAccounts, isAtLeast } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import { listFailedSignIns } from "../accounts/failed-sign-ins.ts";
import type { FailedSignIn } from "../accounts/failed-sign-ins.ts";
import type { SendResult } from "../accounts/account-mailer.ts";
import type { Store } from "../data/store.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { markup } from "../threads/pages/html.ts";
import type { Html } from "../threads/pages/html.ts";
import { sendPage } from "../threads/pages/layout.ts";
import type { SiteTheme } from "../threads/pages/site-theme.ts";
import { renderMessagePage } from "../threads/pages/templates.ts";
import { readAuditEntries } from "./audit-entries.ts";
import type { AuditEntry } from "./audit-entries.ts";
import { sendMetrics } from "./metrics.ts";
import { readState } from "./state.ts";
import type { ServerState } from "./state.ts";

/** Sends a test email to the actor. Returns null if email isn't configured. */
export type SendTest = (actor: Actor) => Promise<SendResult | null>;

export interface OperationsPageOptions {
  readonly store: Store;
  readonly identify: (request: Request) => Promise<Actor | undefined>;
  readonly subjects: Subjects;
  readonly sendsMail: boolean;
  readonly sendTest?: SendTest;
  readonly theme: SiteTheme;
  /** Returns warnings about settings that don't match how the server is being reached. */
  readonly warnings?: () => readonly string[];
}

const auditPageSize = 50;
const maxSequence = 2_147_483_647;

/** `/operations/`: the server's status page for owners. */
export function createOperationsPage(options: OperationsPageOptions): Hono {
  const { store, identify, subjects, sendsMail, sendTest, theme, warnings } = options;
  const pages = new Hono();
  const requireOwner = (handle: (context: Context, actor: Actor) => Promise<Response>) => async (context: Context) => {
    context.header("Cache-Control", "no-store");
    const actor = await identify(context.req.raw);
    if (actor === undefined) return context.redirect("/sign-in/", 303);
    if (isAtLeast(actor, "owner")) return handle(context, actor);
    const note = renderMessagePage("Request failed", "Only an owner can do this.");
    return sendPage(context, { title: "Operations", theme, actor }, note, 403);
  };
  pages.get(
    "/operations/",
    requireOwner(async (context, actor) => {
      // The page includes the audit log.
      if (!canManageAccounts(actor)) return context.text("This requires a token with the manage scope.\n", 403);
      const state = await readState(store, {
        revision: subjects.resolver?.text.revision,
        sendsMail,
        warnings: warnings?.(),
      });
      const entries = await readAuditEntries(store, maxSequence, auditPageSize);
      const main = renderOperationsPage(state, entries, sendTest !== undefined);
      // Without accounts there are no sign-ins.
      const failures =
        sendTest === undefined ? [] : [renderFailuresSection(await listFailedSignIns(store, auditPageSize))];
      return sendPage(context, { title: "Operations", theme, actor }, [main, ...failures]);
    }),
  );
  pages.get("/metrics", async (context) => {
    const actor = await identify(context.req.raw);
    if (actor === undefined) return context.text("Send an owner's token with the read scope.\n", 401);
    if (!isAtLeast(actor, "owner")) return context.text("Only an owner's token can read this.\n", 403);
    return sendMetrics(context, store, sendsMail);
  });
  if (sendTest === undefined) return pages;
  pages.post(
    "/operations/test-mail",
    requireOwner(async (context, actor) =>
      sendPage(context, { title: "Test email", theme, actor }, renderTestEmailPage(await sendTest(actor))),
    ),
  );
  return pages;
}

function renderTestEmailPage(result: SendResult | null): Html {
  if (result === null)
    return renderMessagePage("Not sent", "Email isn't configured. Set FIELDBOOK_SMTP_URL and FIELDBOOK_MAIL_FROM.");
  if (!result.accepted)
    return renderMessagePage("Not sent", result.problem ?? "The mail server didn't accept the email.");
  return renderMessagePage(
    "Sent",
    `The mail server accepted an email to ${result.to}. If it doesn't arrive, check that server's log.`,
  );
}

const formatTime = (time: number): string => new Date(time).toISOString().slice(0, 16).replace("T", " ");
const formatMegabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(1)} MB`;

type TableRow = readonly [name: string, value: string | number];

const renderTable = (title: string, rows: readonly TableRow[]): Html =>
  markup`<h2>${title}</h2><table class="threads-facts"><tbody>${rows.map(
    ([name, value]) => markup`<tr><th scope="row">${name}</th><td>${value}</td></tr>`,
  )}</tbody></table>`;

const testForm = markup`<form method="post" action="/operations/test-mail"><button>Send me a test email</button></form>`;

const renderOperationsPage = (state: ServerState, entries: readonly AuditEntry[], sendsTests: boolean): Html =>
  markup`<h1>Operations</h1>
    <p class="threads-muted">Times are in UTC. Also available as JSON: <code>/api/v1/operations</code>. For probes:
      <code>/healthz</code>, <code>/readyz</code>.</p>
    ${state.warnings.map((warning) => markup`<p class="threads-error" role="alert">${warning}</p>`)}
    ${renderTable("This process", buildProcessRows(state))}
    ${renderTable("Data", buildDataRows(state))}
    ${renderTable("Email", buildMailRows(state))} ${sendsTests && state.mail !== null && testForm}
    ${renderTable("Thread anchors", buildAnchorRows(state))}
    ${renderAuditSection(state, entries)}`;

const buildProcessRows = ({
  process: { version, node, startedAt, residentBytes },
}: ServerState): readonly TableRow[] => [
  ["Fieldbook", version],
  ["Node.js", node],
  ["Started", formatTime(startedAt)],
  ["Memory", formatMegabytes(residentBytes)],
];

const buildDataRows = ({ data }: ServerState): readonly TableRow[] => [
  ["Store", data.kind === "postgres" ? "PostgreSQL" : "SQLite"],
  ["Size", formatMegabytes(data.bytes)],
  ["Last schema migration", data.schema],
  ["People", data.people],
  ["Threads", `${data.threads} (${data.openThreads} open)`],
  ["Posts", data.posts],
];

function buildMailRows({ mail }: ServerState): readonly TableRow[] {
  if (mail === null) return [["Sent", "none (email isn't configured)"]];
  const { waiting, oldestWaiting, givenUp } = mail;
  return [
    ["Waiting", oldestWaiting === null ? "none" : `${waiting} (oldest: ${formatTime(oldestWaiting)})`],
    ["Failed", givenUp],
  ];
}

function buildAnchorRows({ anchors, counterexamples }: ServerState): readonly TableRow[] {
  const nonzeroStates = Object.entries(anchors?.states ?? {}).filter(([, count]) => count > 0);
  const states = nonzeroStates.map(([state, count]) => `${count} ${state}`);
  const { reproduced, notReproduced, lastReplay } = counterexamples;
  return [
    ["Published text", anchors?.revision ?? "none"],
    ["Anchors", states.join(", ") || "none"],
    ["Edited sentences to confirm", anchors?.toConfirm ?? 0],
    ["Counterexamples", `${reproduced} reproduced, ${notReproduced} not reproduced`],
    ["Last replay", lastReplay === null ? "none" : formatTime(lastReplay)],
  ];
}

const renderFailuresSection = (failures: readonly FailedSignIn[]): Html =>
  markup`<h2 id="failed-sign-ins">Failed sign-ins</h2>
    <p class="threads-muted">The last ${auditPageSize} from the past 30 days. More: <code>/api/v1/failed-sign-ins</code>.</p>
    ${
      failures.length === 0
        ? markup`<p>None.</p>`
        : markup`<div class="threads-scroll" tabindex="0" role="region" aria-label="Failed sign-ins"><table class="threads-facts">
        <thead><tr><th scope="col">Time</th><th scope="col">Account</th><th scope="col">From</th><th scope="col">Reason</th></tr></thead>
        <tbody>${failures.map(
          ({ at, account, ipAddress, reason }) =>
            markup`<tr><td>${formatTime(at)}</td><td>${account ?? "none"}</td><td>${ipAddress}</td><td>${reason}</td></tr>`,
        )}</tbody></table></div>`
    }`;

function renderAuditSection({ audit }: ServerState, entries: readonly AuditEntry[]): Html {
  const verdict = audit.whole
    ? markup`<p>The log is intact up to entry ${audit.head.sequence}. Store its hash where people with write access to the database can't change it; <code>fieldbook data audit</code> verifies the log against it: <code>${audit.head.sequence}:${audit.head.hash}</code></p>`
    : markup`<p class="threads-error" role="alert">Verification failed at entry ${audit.sequence}. ${audit.why}</p>`;
  return markup`<h2>Audit log</h2>${verdict}
    ${
      entries.length > 0 &&
      markup`<div class="threads-scroll" tabindex="0" role="region" aria-label="Latest audit log entries"><table class="threads-facts">
        <thead><tr><th scope="col">No.</th><th scope="col">Time</th><th scope="col">Actor</th><th scope="col">Action</th><th scope="col">Target</th></tr></thead>
        <tbody>${entries.map(
          ({ sequence, at, actor, actorId, action, subject, whom, detail }) =>
            markup`<tr><td>${sequence}</td><td>${formatTime(at)}</td><td>${actor ?? actorId}</td>
            <td>${action}${detail !== "" && ` (${detail})`}</td><td>${whom ?? subject}</td></tr>`,
        )}</tbody></table></div>`
    }`;
}
