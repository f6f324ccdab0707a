/** Keeps threads, reviews, and followers with their page when its ID changes. */
import { Hono } from "hono";
import { sql } from "kysely";
import type { Transaction } from "kysely";
import type { PublishedText } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";
import { matchPages } from "./match-pages.ts";
import { toPageDatabase } from "./page-tables.ts";
import type { PageRow, PageTables } from "./page-tables.ts";

interface Plan {
  /** New IDs by old ID. */
  readonly moves: ReadonlyMap<string, string>;
  readonly rows: readonly PageRow[];
}

function planMoves(stored: readonly PageRow[], { pages = [], titles }: PublishedText, newId: () => string): Plan {
  // A chapter's ID is declared, and the handbook's own chapter comes back if an edition stops replacing it.
  const isChapter = (id: string): boolean => !id.startsWith("pages/") && titles.has(id);
  const previous = stored.filter(({ id, moved_to }) => moved_to === null && !isChapter(id));
  const matches = new Map(matchPages(previous, pages));
  const rowsByPage = new Map([...matches].toReversed().map(([row, page]) => [page, row]));
  // A rollback brings back the file exactly as it was before it moved.
  for (const page of pages.filter((candidate) => !rowsByPage.has(candidate))) {
    const left = stored.find(({ id, hash }) => id === page.id && hash === page.hash);
    const row = previous.find(({ id }) => id === left?.moved_to);
    if (row === undefined || matches.has(row)) continue;
    matches.set(row, page);
    rowsByPage.set(page, row);
  }
  const moves = new Map([...matches].map(([row, page]) => [row.id, page.id]));
  const gone = previous.filter((row) => !matches.has(row));
  const rows = new Map<string, PageRow>();
  for (const page of pages) {
    const { id, file, title, hash, origin = null, formerIds } = page;
    const { reminded = "" } =
      (isChapter(id) ? stored.find((row) => row.id === id) : undefined) ?? rowsByPage.get(page) ?? {};
    rows.set(id, { id, file, title, hash, origin, reminded, moved_to: null });
    for (const former of formerIds) if (!moves.has(former) && !titles.has(former)) moves.set(former, id);
  }
  for (const row of gone) {
    // Another page has taken a deleted page's ID, and must not inherit its discussion.
    const isTaken = rows.has(row.id) || moves.has(row.id);
    const id = isTaken ? `${row.id}-deleted-${newId().toLowerCase()}` : row.id;
    moves.set(row.id, id);
    rows.set(id, { ...row, id, file: "" });
  }
  for (const row of stored.filter(({ id }) => !rows.has(id) && !titles.has(id))) {
    const to = moves.get(row.id) ?? moves.get(row.moved_to!) ?? row.moved_to!;
    // A process that was still serving the old site may have added threads there since.
    moves.set(row.id, to);
    rows.set(row.id, { ...row, moved_to: to });
  }
  return { moves: new Map([...moves].filter(([from, to]) => from !== to)), rows: [...rows.values()] };
}

async function moveDiscussion(tx: Transaction<PageTables>, from: string, to: string): Promise<void> {
  const following = tx.selectFrom("chapter_follower").select("person_id").where("chapter", "=", to);
  await tx.deleteFrom("chapter_follower").where("chapter", "=", from).where("person_id", "in", following).execute();
  for (const table of ["thread", "signed_review", "chapter_follower"] as const)
    await tx.updateTable(table).set({ chapter: to }).where("chapter", "=", from).execute();
}

/** Writing nothing for the same pages lets the server restart on a full disk. */
async function saveRows(tx: Transaction<PageTables>, stored: readonly PageRow[], rows: readonly PageRow[]) {
  const outdated = new Map(stored.map((row) => [row.id, row]));
  const changed = rows.filter((row) => {
    const old = outdated.get(row.id);
    const isSame = old !== undefined && (Object.keys(row) as (keyof PageRow)[]).every((key) => row[key] === old[key]);
    if (isSame) outdated.delete(row.id);
    return !isSame;
  });
  for (const id of outdated.keys()) await tx.deleteFrom("published_page").where("id", "=", id).execute();
  for (const row of changed) await tx.insertInto("published_page").values(row).execute();
}

/** Compares the edition's pages with the last ones published, and moves what belongs to them. Running it again changes nothing. */
export async function followMovedPages(store: Store, text: PublishedText): Promise<void> {
  if (text.pages === undefined) return;
  await toPageDatabase(store.db)
    .transaction()
    .execute(async (tx) => {
      // Two processes that start together must not both apply a move. SQLite has only one writer anyway.
      if (store.kind === "postgres") await sql`lock table published_page in exclusive mode`.execute(tx);
      const stored = await tx.selectFrom("published_page").selectAll().execute();
      const { moves, rows } = planMoves(stored, text, () => store.newId());
      // Two steps, because pages can swap IDs.
      for (const from of moves.keys()) {
        const threads = tx.selectFrom("thread").select("id").where("chapter", "=", from);
        await tx
          .deleteFrom("anchor_place")
          .where("revision", "=", text.revision)
          .where("thread_id", "in", threads)
          .execute();
        await moveDiscussion(tx, from, `moving:${from}`);
      }
      for (const [from, to] of moves) await moveDiscussion(tx, `moving:${from}`, to);
      await saveRows(tx, stored, rows);
    });
}

/** Redirects every URL that this server has published a page under, including those that the build has no history for. */
export async function createPageRedirects(store: Store, text: PublishedText | undefined): Promise<Hono> {
  const query = toPageDatabase(store.db).selectFrom("published_page").select(["id", "moved_to"]);
  const rows = await query.where("moved_to", "is not", null).execute();
  const moved = rows.filter(
    ({ id, moved_to }) => moved_to !== null && text?.titles.has(moved_to) === true && !text.titles.has(id),
  );
  const targets = new Map(moved.map(({ id, moved_to }) => [id, moved_to!]));
  const routes = new Hono();
  if (targets.size === 0) return routes;
  return routes.get("*", (context, next) => {
    const [, prefix = "", id = ""] = /^(\/threads\/in)?\/(.*?)\/?$/.exec(context.req.path) ?? [];
    const to = targets.get(id);
    // Browsers cache a permanent redirect, and a later page can use this URL again.
    return to === undefined ? next() : context.redirect(`${prefix}/${to}/${new URL(context.req.url).search}`, 302);
  });
}
