import { describe, expect, it } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { getAccountDatabase } from "./account-tables.ts";
import { Accounts } from "./accounts.ts";
import { isAddressConfirmed } from "./confirmed-addresses.ts";
import { defaultRoleRules, syncProfile } from "./sync-profile.ts";
import { createTestSettings } from "./team-settings.fixture.ts";
import { createUser } from "./users.fixture.ts";

describe("an SSO sign-in", () => {
  describeEachStore(({ open }) => {
    it("only confirms an address that the provider can vouch for", async () => {
      const store = await open();
      const { person } = await createUser(new Accounts(store, createTestSettings("http://localhost")), "Lea");
      const signIn = async (claims: object): Promise<boolean> => {
        const profile = { iss: "https://accounts.google.com", email: "lea@example.org", ...claims };
        await syncProfile(store, defaultRoleRules, profile, { userId: person.id, isNew: false });
        return isAddressConfirmed(getAccountDatabase(store), person.id);
      };
      expect(await signIn({ hd: "example.org" })).toBe(false);
      // Without `hd`, it's a personal account.
      expect(await signIn({ email_verified: true })).toBe(false);
      expect(await signIn({ email_verified: true, hd: "example.org" })).toBe(true);
    });
  });
});
