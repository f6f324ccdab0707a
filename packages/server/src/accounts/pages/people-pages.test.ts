import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Store } from "../../data/store.ts";
import type { Mail } from "../../mail/mail-server.ts";
import { openFieldbookStore } from "../../open-fieldbook-store.ts";
import type { Role } from "../actor.ts";
import { createUserPerRole } from "../users.fixture.ts";
import { createTeam } from "../team.ts";
import type { Team } from "../team.ts";
import { createTestSettings } from "../team-settings.fixture.ts";

const origin = "http://localhost:4321";
const emails: Mail[] = [];
const cookies = new Map<Role, string>();
let dir = "";
let store: Store;
let team: Team;

beforeEach(async () => {
  emails.length = 0;
  dir = mkdtempSync(join(tmpdir(), "fieldbook-people-"));
  store = await openFieldbookStore({ dataDir: dir });
  team = createTeam({ store, settings: createTestSettings(origin), deliver: async (mail) => void emails.push(mail) });
  await createUserPerRole(team.accounts, ["reader", "editor"], cookies);
}, 60_000);

afterEach(async () => {
  await store.close();
  rmSync(dir, { recursive: true });
});

async function send(path: string, { who, form }: { who: Role; form?: Record<string, string> }): Promise<Response> {
  const headers = { Accept: "text/html", "Sec-Fetch-Site": "same-origin", Cookie: cookies.get(who) ?? "" };
  const init = form === undefined ? {} : { method: "POST", body: new URLSearchParams(form) };
  return team.createRoutes().request(origin + path, { headers, ...init });
}

describe("the people pages", { timeout: 60_000 }, () => {
  it("invite in bulk and search users", async () => {
    const email = "one@example.org, two@example.org\nreader@example.org\r\n";
    const page = await (
      await send("/people/invitations", { who: "owner", form: { role: "contributor", email } })
    ).text();
    expect(page).toContain("one@example.org: email queued");
    expect(page).toContain("reader@example.org: already has an account");
    expect(emails).toEqual([]);
    await team.invitations.send({ site: origin, deliver: async (mail) => void emails.push(mail) });
    expect(emails.map(({ to }) => to)).toEqual(["one@example.org", "two@example.org"]);
    const duplicate = await send("/people/invitations", {
      who: "owner",
      form: { role: "reader", email: "One@example.org" },
    });
    expect(await duplicate.text()).toContain("one@example.org: already invited");
    expect(await team.accounts.listInvitations()).toHaveLength(2);
    const results = await (await send("/people/?text=EDITOR", { who: "owner" })).text();
    expect(results.match(/<select name="change"/g)).toHaveLength(1);
    expect(results).toContain("1 person");
  });

  it("accept a list pasted from a mail client", async () => {
    const email =
      '"Hopper, Grace" <One@example.org>; Ada Lovelace<two@example.org>\nthree@example.org Al <four@example.org>';
    await send("/people/invitations", { who: "owner", form: { role: "reader", email } });
    const invited = (await team.accounts.listInvitations()).map((invitation) => invitation.email);
    expect(new Set(invited)).toEqual(new Set(["one", "two", "three", "four"].map((name) => `${name}@example.org`)));
  });

  it("preselect a role that can discuss", async () => {
    const form = { role: "boss" };
    for (const response of [
      await send("/people/", { who: "owner" }),
      await send("/people/invitations", { who: "owner", form }),
    ]) {
      expect(await response.text()).toMatch(/name="role">.*<option selected>contributor/);
    }
  });

  it("name an invalid address and keep the list and the role", async () => {
    const email = "one@example.org\n<two\nthree@example.org";
    const response = await send("/people/invitations", { who: "owner", form: { role: "editor", email } });
    const page = await response.text();
    expect(response.status).toBe(400);
    expect(page).toContain("invalid email addresses: &lt;two</p>");
    expect(page).toContain(">one@example.org\n&lt;two\nthree@example.org</textarea>");
    expect(page).toMatch(/name="role">.*<option selected>editor/);
    expect(await team.accounts.listInvitations()).toEqual([]);
  });

  it("rename, export, and remove a user", async () => {
    const id = (await team.accounts.listUsers()).find(({ role }) => role === "reader")!.id;
    const change = (email: string) => send(`/people/${id}/`, { who: "owner", form: { name: "Grace Hopper", email } });
    expect((await change("editor@example.org")).status).toBe(400);
    expect((await change("grace@example.org")).status).toBe(303);
    expect(await (await send(`/people/${id}/`, { who: "owner" })).text()).toContain("grace@example.org");
    const personalData = (await (await send("/account/data.json", { who: "reader" })).json()) as object;
    expect(personalData).toMatchObject({ user: [{ name: "Grace Hopper" }], person: [{ handle: "reader" }] });
    expect((await send(`/people/${id}/removal`, { who: "owner", form: { texts: "kept" } })).status).toBe(303);
    expect((await send("/account/", { who: "reader" })).headers.get("Location")).toContain("/sign-in/");
    expect((await send(`/people/${id}/`, { who: "owner" })).status).toBe(404);
  });

  it("save email preferences", async () => {
    expect(await (await send("/account/", { who: "reader" })).text()).toContain('<option value="everything" selected>');
    expect((await send("/account/mail", { who: "reader", form: { choice: "mentions" } })).status).toBe(303);
    expect(await (await send("/account/", { who: "reader" })).text()).toContain('<option value="mentions" selected>');
    expect((await send("/account/mail", { who: "reader", form: { choice: "some" } })).status).toBe(400);
  });
});
