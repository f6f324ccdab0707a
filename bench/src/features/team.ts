/** Sets up a team on a running server. Two people join over HTTP, and the rest are copies, which saves hashing passwords. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { leadAddress, listIndexes } from "./editions.ts";

export interface Member {
  readonly id: string;
  readonly cookie: string;
  /** Sends a form or JSON, and returns the response's text. @throws Error if the status is an error */
  request(path: string, method?: string, body?: object): Promise<string>;
}

export async function joinTeam(url: string, link: string, name: string, email: string): Promise<Member> {
  const send = async (cookie: string, path: string, method = "GET", body?: object): Promise<Response> => {
    const json = new Blob([JSON.stringify(body ?? null)], { type: "application/json" });
    const init = { method, headers: { cookie, origin: url }, redirect: "manual" } as const;
    const response = await fetch(url + path, {
      ...init,
      body: body && (body instanceof URLSearchParams ? body : json),
    });
    if (response.status >= 400) throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    return response;
  };
  const invitation = /\/invitation\/#([\w-]+)/.exec(link)![1]!;
  const form = new URLSearchParams({ invitation, name, email, password: "correct horse battery" });
  const cookies = (await send("", "/invitation/", "POST", form)).headers.getSetCookie();
  const cookie = cookies.map((header) => header.split(";")[0]).join("; ");
  const request: Member["request"] = async (...args) => (await send(cookie, ...args)).text();
  const { account } = JSON.parse(await request("/account/work")) as { readonly account: string };
  return { id: account, cookie, request };
}

/** Saves new items, as a browser's sync does. */
export function saveWork(member: Member, items: readonly (readonly [key: string, value: string])[]): Promise<string> {
  const version = { changedAt: 1, replaces: 0, lineage: "a:1", replacesLineage: "" };
  const changes = items.map(([key, value]) => ({ key, value, ...version }));
  return member.request("/account/work", "PATCH", { account: member.id, changes });
}

/** Adds a learner who has started a thread, and shares the tracks with the lead. */
export async function addLearner(url: string, lead: Member, tracks: readonly string[]): Promise<Member> {
  await lead.request(`/people/${lead.id}/confirmation`, "POST", new URLSearchParams({ email: leadAddress }));
  const link = await lead.request("/api/v1/invitations", "POST", { role: "contributor" });
  const learner = await joinTeam(url, link, "Learner", "learner@example.org");
  const sharing = new URLSearchParams({ action: "share", lead: lead.id, account: learner.id });
  for (const track of tracks) await learner.request(`/account/tracks/${track}/sharing`, "POST", sharing);
  const thread = { kind: "question", chapter: "operate/queues", title: "Why?", body: "Why is that? ".repeat(30) };
  await learner.request("/api/v1/threads", "POST", thread);
  return learner;
}

export const toCopyId = (index: number): string => `copy-${index}`;

/** Copies a learner's account, work, and shares, and gives each copy 20 threads. */
export function copyLearner(dataDir: string, learnerId: string, count: number): void {
  using db = new DatabaseSync(join(dataDir, "fieldbook.sqlite"), { timeout: 10_000 });
  const prepareCopy = (table: string, userColumn: string) => {
    const rows = db.prepare(`select * from "${table}" where "${userColumn}" = ?`).all(learnerId);
    const columns = Object.keys(rows[0]!);
    const insert = db.prepare(`insert into "${table}" values (${columns.map((name) => `$${name}`).join()})`);
    return (userId: string, changes: Readonly<Record<string, string>> = {}): void => {
      for (const row of rows) insert.run({ ...row, [userColumn]: userId, ...changes });
    };
  };
  const copy = {
    user: prepareCopy("user", "id"),
    account: prepareCopy("account", "userId"),
    person: prepareCopy("person", "id"),
    work: prepareCopy("saved_work", "user_id"),
    shares: prepareCopy("track_share", "user_id"),
    thread: prepareCopy("thread", "author_id"),
    post: prepareCopy("post", "author_id"),
  };
  db.exec("begin");
  for (const id of listIndexes(count).map(toCopyId)) {
    copy.user(id, { email: `${id}@example.org` });
    copy.account(id, { id, accountId: id });
    copy.person(id, { handle: id });
    copy.work(id);
    copy.shares(id);
    for (const thread of listIndexes(20).map((index) => `${id}-${index}`)) {
      copy.thread(id, { id: thread });
      copy.post(id, { id: thread, thread_id: thread });
    }
  }
  db.exec("commit");
}
