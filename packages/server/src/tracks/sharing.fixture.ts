import type { PublishedTrack, TrackSharing } from "@fieldbook/content/progress";
import type { Role } from "../accounts/actor.ts";
import { origin } from "../accounts/fake-provider.fixture.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createTeam } from "../accounts/team.ts";
import { createUser } from "../accounts/users.fixture.ts";
import type { Store } from "../data/store.ts";
import { saveWork } from "../saved-work/saved-work.ts";
import { plainTheme } from "../threads/pages/site-theme.ts";

export const onCall: PublishedTrack = {
  id: "on-call",
  title: "Before you take the pager",
  leads: ["lea@example.org", "max@example.org"],
  steps: [
    { kind: "page", label: "Our page", title: "Escalation", keys: { mark: "fieldbook-step:page:a b" } },
    { kind: "drill", label: "Drill", title: "You lead", keys: { mark: "fieldbook-step:drill:x", record: "on-call:x" } },
    {
      kind: "rehearsal",
      label: "Rehearsal",
      title: "Redis",
      keys: { passPrefixes: ["fieldbook-pass:redis:"] },
      variations: 5,
    },
  ],
};

/** Starts a team whose owner is Root. Its `tracks` can be replaced, as they are by a publish. */
export async function openTeam(store: Store) {
  const team = createTeam({ store, settings: createTestSettings(origin) });
  const site = { tracks: [onCall, { ...onCall, id: "other" }] };
  const request = async (path: string, init: RequestInit): Promise<Response> =>
    team.createRoutes(plainTheme, site.tracks).request(origin + path, init);
  const signUp = async (name: string, invitation?: string) => {
    const { person, cookie } = await createUser(team.accounts, name, invitation);
    const send = (path: string, form?: Record<string, string>): Promise<Response> =>
      request(path, {
        headers: { Cookie: cookie, Origin: origin },
        ...(form && { method: "POST", body: new URLSearchParams(form) }),
      });
    return {
      ...person,
      send,
      save: (work: Record<string, string | null>) => {
        const version = { changedAt: 1, replaces: 0, lineage: "a:1", replacesLineage: "" };
        return saveWork(
          store,
          person.id,
          Object.entries(work).map(([key, value]) => ({ key, value, ...version })),
        );
      },
      change: (action: "share" | "stop", lead: { readonly id: string }, account = person.id) =>
        send("/account/tracks/on-call/sharing", { action, lead: lead.id, account }),
      readStates: async () =>
        ((await (await send("/account/tracks/on-call/sharing")).json()) as TrackSharing).leads.map(
          ({ state }) => state,
        ),
      /** Returns the text of each row in the lead's table, or the status if there's no access. */
      readTable: async (track = "on-call"): Promise<readonly string[] | number> => {
        const response = await send(`/account/tracks/${track}/`);
        if (!response.ok) return response.status;
        const rows = (await response.text()).match(/<th scope="row">.*?<\/tr>/gs) ?? [];
        return rows.map((row) => row.replaceAll(/(?:<[^>]+>|\s)+/g, " ").trim());
      },
    };
  };
  const root = await signUp("Root");
  const add = async (name: string, role: Role = "reader") => signUp(name, await team.accounts.invite(root, role));
  const confirm = (
    { id, name }: { readonly id: string; readonly name: string },
    email = `${name.toLowerCase()}@example.org`,
  ) => root.send(`/people/${id}/confirmation`, { email });
  return { accounts: team.accounts, site, request, root, add, confirm };
}
