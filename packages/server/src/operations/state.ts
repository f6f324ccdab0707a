import { release } from "@fieldbook/installation/release";
import type { AnchorState } from "@fieldbook/content/anchors";
import { sql } from "kysely";
import { verifyAudit } from "../accounts/audit-log.ts";
import type { AuditVerdict } from "../accounts/audit-log.ts";
import { getAnchorDatabase } from "../anchors/anchor-tables.ts";
import { getCounterexampleDatabase } from "../counterexamples/counterexample-tables.ts";
import type { Store } from "../data/store.ts";

/** The state of the server and its data, for operators. */
export interface ServerState {
  /** The process that served this request. */
  readonly process: {
    readonly version: string;
    readonly node: string;
    /** Unix time in milliseconds. */
    readonly startedAt: number;
    readonly residentBytes: number;
  };
  /** Warnings about settings that don't match how the server is being reached. */
  readonly warnings: readonly string[];
  readonly data: {
    readonly kind: "sqlite" | "postgres";
    readonly bytes: number;
    /** The latest migration. */
    readonly schema: string;
    readonly people: number;
    readonly threads: number;
    readonly openThreads: number;
    readonly posts: number;
  };
  /** Null if email isn't configured. */
  readonly mail: {
    readonly waiting: number;
    /** When the oldest queued email was created. Null if the queue is empty. */
    readonly oldestWaiting: number | null;
    readonly givenUp: number;
  } | null;
  /** Null if the site was built without its text. */
  readonly anchors: {
    readonly revision: string;
    /** Thread counts by anchor state. */
    readonly states: Readonly<Record<AnchorState, number>>;
    /** The number of edited sentences awaiting confirmation. */
    readonly toConfirm: number;
  } | null;
  readonly counterexamples: {
    readonly reproduced: number;
    readonly notReproduced: number;
    readonly lastReplay: number | null;
  };
  readonly audit: AuditVerdict;
}

/** State that isn't stored in the database. */
export interface ProcessState {
  /** The published revision. */
  readonly revision: string | undefined;
  readonly sendsMail: boolean;
  readonly warnings?: readonly string[];
}

/** Reads the full state, which includes verifying the entire audit log. */
export async function readState(
  store: Store,
  { revision, sendsMail, warnings = [] }: ProcessState,
): Promise<ServerState> {
  return {
    process: {
      version: release,
      node: process.version,
      startedAt: Math.round(Date.now() - process.uptime() * 1_000),
      residentBytes: process.memoryUsage.rss(),
    },
    warnings,
    data: await readData(store),
    mail: sendsMail ? await readMail(store) : null,
    anchors: revision === undefined ? null : await readAnchors(store, revision),
    counterexamples: await readCounterexamples(store),
    audit: await verifyAudit(store),
  };
}

export async function readData(store: Store): Promise<ServerState["data"]> {
  const size =
    store.kind === "postgres"
      ? sql<{ bytes: number }>`select pg_database_size(current_database()) as bytes`
      : sql<{ bytes: number }>`select page_count * page_size as bytes from pragma_page_count, pragma_page_size`;
  const { rows } = await size.execute(store.db);
  const last = await sql<{ name: string }>`select max(name) as name from fieldbook_migration`.execute(store.db);
  const count = async (table: "person" | "thread" | "post"): Promise<number> =>
    (await store.db.selectFrom(table).select(countAll).executeTakeFirstOrThrow()).count;
  const open = store.db.selectFrom("thread").select(countAll).where("state", "=", "open");
  return {
    kind: store.kind,
    bytes: rows[0]!.bytes,
    schema: last.rows[0]!.name,
    people: await count("person"),
    threads: await count("thread"),
    openThreads: (await open.executeTakeFirstOrThrow()).count,
    posts: await count("post"),
  };
}

const countAll = sql<number>`count(*)`.as("count");

export async function readMail(store: Store): Promise<ServerState["mail"]> {
  const { rows } = await sql<{ mail_state: string; count: number; oldest: number }>`
    select mail_state, count(*) as count, min(created_at) as oldest from (
      select mail_state, created_at from notification where mail_state in ('wanted', 'failed')
      union all
      select mail_state, created_at from invitation where used_at is null and expires_at > ${store.now()}
    ) as mail group by mail_state`.execute(store.db);
  const findRow = (state: string) => rows.find(({ mail_state }) => mail_state === state);
  return {
    waiting: findRow("wanted")?.count ?? 0,
    oldestWaiting: findRow("wanted")?.oldest ?? null,
    givenUp: findRow("failed")?.count ?? 0,
  };
}

async function readAnchors(store: Store, revision: string): Promise<ServerState["anchors"]> {
  const rows = await getAnchorDatabase(store)
    .selectFrom("anchor_place")
    .select(["state", "confirmed", countAll])
    .where("revision", "=", revision)
    .groupBy(["state", "confirmed"])
    .execute();
  const states: Record<AnchorState, number> = { exact: 0, moved: 0, edited: 0, "earlier text": 0 };
  for (const { state, count } of rows) states[state] += count;
  const unconfirmed = rows.filter(({ state, confirmed }) => state === "edited" && confirmed === 0);
  return { revision, states, toConfirm: unconfirmed.reduce((sum, { count }) => sum + count, 0) };
}

async function readCounterexamples(store: Store): Promise<ServerState["counterexamples"]> {
  const rows = await getCounterexampleDatabase(store)
    .selectFrom("counterexample")
    .select(["reproduced", countAll, sql<number>`max(replayed_at)`.as("last")])
    .groupBy("reproduced")
    .execute();
  const getCount = (reproduced: number): number => rows.find((row) => row.reproduced === reproduced)?.count ?? 0;
  return {
    reproduced: getCount(1),
    notReproduced: getCount(0),
    lastReplay: rows.length === 0 ? null : Math.max(...rows.map(({ last }) => last)),
  };
}
