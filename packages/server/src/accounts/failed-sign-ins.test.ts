import { Hono } from "hono";
import { describe, expect, it } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { createDiscussion } from "../discussion.ts";
import { exportPerson } from "../personal-data/personal-rows.ts";
import { listFailedSignIns } from "./failed-sign-ins.ts";
import { createUser } from "./users.fixture.ts";
import { createTestSettings } from "./team-settings.fixture.ts";
import { createTeam } from "./team.ts";

const origin = "http://localhost:4321";
const password = "correct horse battery";
const dayMs = 24 * 60 * 60 * 1_000;

describe("failed sign-ins", () => {
  describeEachStore(({ open }) => {
    it("are listed for 30 days with the account, IP address, and reason, but not the input", async () => {
      let now = Date.now();
      const store = await open(() => now);
      const team = createTeam({ store, settings: createTestSettings(origin, 1) });
      const { accounts, identify } = team;
      const app = new Hono().route("/", team.createRoutes());
      app.route("/", createDiscussion({ store, identify, team, localOnly: false, publicUrl: origin }));
      const { person: owner, cookie } = await createUser(accounts, "ada");
      const { person: ben } = await createUser(accounts, "ben", await accounts.invite(owner, "reader"));
      await accounts.updateUser(owner, ben.id, "shut-out");

      const signIn = async (email: string, attempt: string): Promise<number> => {
        const headers = { "X-Forwarded-For": "198.51.100.7", Origin: origin };
        const body = new URLSearchParams({ email, password: attempt });
        return (await app.request(`${origin}/sign-in/`, { method: "POST", headers, body })).status;
      };
      expect(await signIn("ada@example.org", "wrong horse battery")).toBe(401);
      expect(await signIn("my-secret@example.org", password)).toBe(401);
      expect(await signIn("ben@example.org", password)).toBe(401);
      expect(await signIn("ada@example.org", password)).toBe(303);

      const client = { ipAddress: "198.51.100.7" };
      expect(await listFailedSignIns(store, 10)).toMatchObject([
        { ...client, account: "ben@example.org", reason: "blocked" },
        { ...client, account: null, reason: "unknown address" },
        { ...client, account: "ada@example.org", reason: "wrong password" },
      ]);
      const read = async (path: string) => (await app.request(origin + path, { headers: { Cookie: cookie } })).text();
      const page = await read("/operations/");
      expect(page).toContain("<td>ada@example.org</td><td>198.51.100.7</td><td>wrong password</td>");
      expect(page).not.toMatch(/my-secret|horse/);
      expect(await read("/metrics")).toMatch(/fieldbook_failed_sign_ins_total\{reason="wrong password"\} \d/);
      expect((await exportPerson(store, owner.id))["failed_sign_in"]).toHaveLength(1);

      now += 31 * dayMs;
      expect(await listFailedSignIns(store, 10)).toEqual([]);
      await signIn("ada@example.org", "wrong horse battery");
      expect(
        await store.db
          .selectFrom("failed_sign_in" as "post")
          .select("id")
          .execute(),
      ).toHaveLength(1);
    });
  });
});
