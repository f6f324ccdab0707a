import { expect, it } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { Accounts } from "./accounts.ts";
import { createTestSettings } from "./team-settings.fixture.ts";
import { createUser } from "./users.fixture.ts";

describeEachStore(
  ({ open }) => {
    it("only says that an address is in use to an invitee who could otherwise join with it", async () => {
      const accounts = new Accounts(await open(), createTestSettings("https://handbook.example.org"));
      const invitation = await accounts.invite((await createUser(accounts, "Ada")).person, "reader");
      const join = (secret: string, password: string) =>
        accounts.accept(secret, { name: "Eve", email: "ada@example.org", password }, new Headers());
      await expect(join("unknown", "correct horse battery")).rejects.toThrow("already used or has expired");
      await expect(join(invitation, "k9!vq")).rejects.toThrow("Choose a password");
      await expect(join(invitation, "correct horse battery")).rejects.toThrow("already has an account");
    });
  },
  ["sqlite"],
);
