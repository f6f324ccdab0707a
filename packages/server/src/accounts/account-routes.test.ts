import { Hono } from "hono";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as v from "valibot";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Store } from "../data/store.ts";
import { createDiscussion } from "../discussion.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { accountRoutes } from "./account-routes.ts";
import { createApiToken } from "./api-tokens.ts";
import { createUser } from "./users.fixture.ts";
import { createTeam } from "./team.ts";
import type { Team } from "./team.ts";
import { createTestSettings } from "./team-settings.fixture.ts";

const origin = "http://localhost:4321";
const settings = createTestSettings(origin);
const password = "correct horse battery";

let dir = "";
let store: Store;
let team: Team;
let app: Hono;
let token = "";

beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), "fieldbook-accounts-"));
  store = await openFieldbookStore({ dataDir: dir });
  team = createTeam({ store, settings });
  const { accounts, identify } = team;
  app = new Hono();
  app.route("/", team.createRoutes());
  app.route("/", createDiscussion({ store, team, identify, localOnly: false, publicUrl: origin }));
  const { person } = await createUser(accounts, "Ada");
  token = await createApiToken(store, person, { name: "tests", scope: "manage" });
}, 60_000);

afterEach(async () => {
  await store.close();
  rmSync(dir, { recursive: true });
});

interface Reply {
  readonly status: number;
  readonly body: Record<string, never>;
}

async function send(route: string, body?: unknown, bearer = token): Promise<Reply> {
  const [method = "", path = ""] = route.split(" ");
  const headers = {
    Authorization: `Bearer ${bearer}`,
    ...(body === undefined ? {} : { "Content-Type": "application/json" }),
  };
  const init = { method, headers, body: JSON.stringify(body) };
  const response = await app.request(`${origin}/api/v1${path}`, init);
  return { status: response.status, body: (await response.json()) as Reply["body"] };
}

/** Validates responses against the OpenAPI description. */
function expectSchema(name: string, { status, body }: Reply): void {
  const definition = accountRoutes(team).find((candidate) => candidate.name === name)!;
  expect([name, status]).toEqual([name, definition.status]);
  expect(v.safeParse(definition.response, body).issues, name).toBeUndefined();
}

describe("the accounts API", { timeout: 60_000 }, () => {
  it("manages a user from invitation to blocking", async () => {
    const created = await send("POST /invitations", { role: "contributor" });
    expectSchema("invite", created);
    expect(created.body).toMatchObject({ link: `${origin}/invitation/#${created.body["secret"]}`, mailedTo: null });
    const bob = { name: "Bob", email: "bob@example.org", password };
    await team.accounts.accept(created.body["secret"]!, bob, new Headers());
    const people = await send("GET /people");
    expectSchema("listPeople", people);
    const { id } = (people.body["people"] as unknown as { id: string; name: string }[]).find(
      ({ name }) => name === "Bob",
    )!;
    expectSchema("changePerson", await send(`PATCH /people/${id}`, { change: "editor" }));
    expectSchema("allowSingleSignOn", await send(`POST /people/${id}/single-sign-on`));
    expect(await send("POST /operations/test-mail")).toMatchObject({ status: 400 });
    expectSchema("offerNewPassword", await send(`POST /people/${id}/new-password`));
    const open = await send("GET /invitations");
    expectSchema("listInvitations", open);
    const [{ id: invitationId }] = open.body["invitations"] as unknown as [{ id: string }];
    const revoked = await send(`DELETE /invitations/${invitationId}`);
    expectSchema("revokeInvitation", revoked);
    expect(revoked.body["invitations"]).toEqual([]);
    const blocked = await send(`PATCH /people/${id}`, { change: "shut-out" });
    expect(blocked.body["people"]).toMatchObject([{ name: "Ada" }, { name: "Bob", role: "editor", shutOut: true }]);
    expect(await team.accounts.signIn(bob.email, password, new Headers())).toBeUndefined();
  });

  it("manages your own sessions and tokens", async () => {
    const me = await send("GET /account");
    expectSchema("readMe", me);
    expect(me.body).toMatchObject({ name: "Ada", role: "owner", scope: "manage" });
    const sessions = await send("GET /account/sessions");
    expectSchema("listSessions", sessions);
    const [{ id: session }] = sessions.body["sessions"] as unknown as [{ id: string }];
    const ended = await send(`DELETE /account/sessions/${session}`);
    expectSchema("revokeSession", ended);
    expect(ended.body["sessions"]).toEqual([]);
    const created = await send("POST /account/tokens", { name: "feed", scope: "read" });
    expectSchema("createToken", created);
    expect((await send("GET /account", undefined, created.body["secret"])).body["scope"]).toBe("read");
    const tokens = await send("GET /account/tokens");
    expectSchema("listTokens", tokens);
    const feed = (tokens.body["tokens"] as unknown as { id: string; name: string }[]).find(
      ({ name }) => name === "feed",
    )!;
    expectSchema("revokeToken", await send(`DELETE /account/tokens/${feed.id}`));
    expect((await send("GET /account", undefined, created.body["secret"])).status).toBe(401);
  });

  it("denies write tokens", async () => {
    const { body } = await send("POST /account/tokens", { name: "posts", scope: "write" });
    const rejected = await send("POST /invitations", { role: "owner" }, body["secret"]);
    expect([rejected.status, rejected.body["detail"]]).toEqual([
      403,
      "This requires a token with the manage scope. This token's scope is write.",
    ]);
    expect((await send("POST /account/tokens", { name: "more", scope: "manage" }, body["secret"])).status).toBe(403);
    expect((await send("GET /threads", undefined, body["secret"])).status).toBe(200);
    // The audit log includes email addresses.
    expect((await send("GET /audit", undefined, body["secret"])).status).toBe(403);
    expect((await send("GET /audit")).status).toBe(200);
    const fetchPageStatus = async (bearer: string): Promise<number> =>
      (await app.request(`${origin}/operations/`, { headers: { Authorization: `Bearer ${bearer}` } })).status;
    expect([await fetchPageStatus(body["secret"]!), await fetchPageStatus(token)]).toEqual([403, 200]);
  });

  it("explains invalid requests", async () => {
    expect((await send("PATCH /people/none", { change: "editor" })).status).toBe(404);
    expect((await send("PATCH /people/none", { change: "king" })).body["detail"]).toContain(
      '"change": expected reader,',
    );
    const [{ id }] = (await send("GET /people")).body["people"] as unknown as [{ id: string }];
    const lastOwner = await send(`PATCH /people/${id}`, { change: "reader" });
    expect([lastOwner.status, lastOwner.body["detail"]]).toEqual([
      400,
      "A handbook needs an owner. Make someone else an owner first.",
    ]);
  });
});
