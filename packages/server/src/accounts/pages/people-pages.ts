import type { Context, Hono } from "hono";
import * as v from "valibot";
import { exportPersonForOwner } from "../../personal-data/personal-rows.ts";
import { purgeDelayed } from "../../personal-data/purge.ts";
import { removePerson } from "../../personal-data/remove-person.ts";
import { renderMessagePage } from "../../threads/pages/templates.ts";
import { AccountError } from "../account-error.ts";
import { getAccountDatabase } from "../account-tables.ts";
import { confirmAddress, isAddressConfirmed } from "../confirmed-addresses.ts";
import type { TeamUser } from "../list-users.ts";
import { isAtLeast } from "../actor.ts";
import type { Actor } from "../actor.ts";
import {
  email,
  readForm,
  nameField,
  sendDataExport,
  renderPage,
  readSubmittedFields,
  withActor,
} from "./page-helpers.ts";
import type { AccountPageOptions, Handler } from "./page-helpers.ts";
import { usersPerPage, renderPeoplePage, renderUserPage, suggestedRole } from "./people-templates.ts";
import type { PeopleView } from "./people-templates.ts";
import { foldAddress } from "../email-address.ts";

const role = v.picklist(["reader", "contributor", "editor", "owner"]);
const maxInvitations = 500;
const inviteForm = v.object({ role, email: v.optional(v.string(), "") });
const otherChanges = v.picklist(["shut-out", "new-password", "single-sign-on"]);
const changeForm = v.object({ change: v.union([role, otherChanges]) });
const removalForm = v.object({ texts: v.picklist(["kept", "deleted"]) });
const detailsForm = v.object({ name: nameField, email });
const confirmationForm = v.object({ email: v.string() });

type InviteOutcome = Pick<PeopleView, "newLink" | "invited" | "submitted">;

/** User management for owners. */
export function addPeopleRoutes(pages: Hono, options: AccountPageOptions): void {
  const requireOwner = (handle: Handler) =>
    withActor(options, async (context, actor) => {
      if (!isAtLeast(actor, "owner")) {
        return renderPage(
          context,
          options,
          "People",
          renderMessagePage("Request failed", "Only an owner can do this."),
          403,
          actor,
        );
      }
      return handle(context, actor);
    });
  listRoutes(pages, options, requireOwner);
  personRoutes(pages, options, requireOwner);
}

type OwnerGuard = (handle: Handler) => (context: Context) => Promise<Response>;

async function showList(
  options: AccountPageOptions,
  context: Context,
  actor: Actor,
  outcome: InviteOutcome = {},
  errorMessage?: string,
): Promise<Response> {
  const { accounts, mailer, singleSignOn } = options;
  const text = context.req.query("text") ?? "";
  const skip = Number(/^\d{1,6}$/.exec(context.req.query("skip") ?? "")?.[0] ?? 0);
  const all = await accounts.listUsers();
  const terms = text.toLowerCase().split(/\s+/);
  const matches = all.filter((item) => {
    const searchText = `${item.name} ${item.email} ${item.shutOut ? "blocked" : item.role}`.toLowerCase();
    return terms.every((word) => searchText.includes(word));
  });
  const people = matches.slice(skip, skip + usersPerPage);
  const signInOptions = { sendsMail: mailer.sendsMail, singleSignOn: singleSignOn !== undefined };
  const open = await accounts.listInvitations();
  const unsent = await options.invitations.listUnsent();
  const page = renderPeoplePage({
    people,
    allUsers: all,
    count: matches.length,
    skip,
    text,
    open,
    unsent,
    ...signInOptions,
    ...outcome,
    errorMessage,
  });
  return renderPage(context, options, "People", page, errorMessage === undefined ? 200 : 400, actor);
}

/** Splits a pasted list into unique addresses, dropping the names in `Name <address>` entries. */
function parseAddresses(list: string): readonly string[] {
  const entries = foldAddress(list).match(/(?:"[^"\n]*"|[^,;\n])+/g) ?? [];
  const addresses = entries.flatMap((entry) => {
    if (!/<[^\s<>]+>/.test(entry)) return entry.match(/\S+/g) ?? [];
    const words = entry.replaceAll(/"[^"]*"/g, " ").match(/<[^\s<>]+>|<?[^\s<]+/g) ?? [];
    return words.filter((word) => /[@<]/.test(word)).map((word) => word.replace(/^<(.*)>$/, "$1"));
  });
  return [...new Set(addresses)];
}

/** Returns what's wrong with a list of addresses, or undefined if it's valid. */
function checkAddresses(emails: readonly string[]): string | undefined {
  if (emails.length > maxInvitations)
    return `You can invite up to ${maxInvitations} people at once. This list has ${emails.length}.`;
  const invalid = emails.filter((item) => !v.is(email, item));
  if (invalid.length === 0) return undefined;
  return `Nobody was invited. Fix or remove these invalid email addresses: ${invalid.join(", ")}`;
}

async function invite(options: AccountPageOptions, context: Context, actor: Actor): Promise<Response> {
  const parsed = await readForm(context, inviteForm);
  if (!parsed.success) {
    const submitted = { role: suggestedRole, email: (await readSubmittedFields(context)).email ?? "" };
    return showList(options, context, actor, { submitted }, "Choose a role.");
  }
  const submitted = parsed.output;
  const emails = parseAddresses(submitted.email);
  const problem = checkAddresses(emails);
  if (problem !== undefined) return showList(options, context, actor, { submitted }, problem);
  const { accounts, invitations, mailer } = options;
  const existing = [...(await accounts.listUsers()), ...(await accounts.listInvitations())];
  // A single new invitation is emailed right away, so that the page can show the result.
  const isSingle =
    emails.length <= 1 && !existing.some((candidate) => emails.includes(foldAddress(candidate.email ?? "")));
  if (isSingle)
    return showList(options, context, actor, { newLink: await mailer.invite(actor, submitted.role, emails[0]) });
  return showList(options, context, actor, { invited: await invitations.invite(actor, submitted.role, emails) });
}

function listRoutes(pages: Hono, options: AccountPageOptions, requireOwner: OwnerGuard): void {
  const { accounts, mailer } = options;
  pages.get(
    "/people/",
    requireOwner((context, actor) => showList(options, context, actor)),
  );
  pages.post(
    "/people/invitations",
    requireOwner((context, actor) => invite(options, context, actor)),
  );
  pages.post(
    "/people/invitations/:id/revoke",
    requireOwner(async (context, actor) => {
      await accounts.revokeInvitation(actor, context.req.param("id") ?? "");
      return context.redirect("/people/", 303);
    }),
  );
  pages.post(
    "/people/:id",
    requireOwner(async (context, actor) => {
      const parsed = await readForm(context, changeForm);
      if (!parsed.success) return showList(options, context, actor, {}, "Choose a role.");
      try {
        const { change } = parsed.output;
        const id = context.req.param("id") ?? "";
        if (change === "new-password") {
          const newLink = { ...(await mailer.issuePasswordReset(actor, id)), resetUserId: id };
          return await showList(options, context, actor, { newLink });
        }
        if (change === "single-sign-on") await accounts.allowSingleSignOn(actor, id);
        else await accounts.updateUser(actor, id, change);
        return context.redirect("/people/", 303);
      } catch (error) {
        if (!(error instanceof AccountError)) throw error;
        return showList(options, context, actor, {}, error.message);
      }
    }),
  );
}

/** The page for editing, exporting, or removing one user. */
function personRoutes(pages: Hono, options: AccountPageOptions, requireOwner: OwnerGuard): void {
  const { store, accounts } = options;
  const showUser = async (context: Context, actor: Actor, user: TeamUser, errorMessage?: string): Promise<Response> => {
    const page = renderUserPage(user, await isAddressConfirmed(getAccountDatabase(store), user.id), errorMessage);
    return renderPage(context, options, user.name, page, errorMessage === undefined ? 200 : 400, actor);
  };
  const withUser = (handle: (context: Context, actor: Actor, user: TeamUser) => Promise<Response>) =>
    requireOwner(async (context, actor) => {
      const user = (await accounts.listUsers()).find(({ id }) => id === context.req.param("id"));
      if (user === undefined) {
        return renderPage(context, options, "People", renderMessagePage("Not found", "User not found."), 404, actor);
      }
      try {
        return await handle(context, actor, user);
      } catch (error) {
        if (!(error instanceof AccountError)) throw error;
        return showUser(context, actor, user, error.message);
      }
    });
  pages.get("/people/:id/", withUser(showUser));
  pages.post(
    "/people/:id/confirmation",
    withUser(async (context, actor, { id }) => {
      const parsed = await readForm(context, confirmationForm);
      if (!parsed.success) throw new AccountError("The form has no address to confirm.");
      await confirmAddress(store, actor, id, parsed.output.email);
      return context.redirect(`/people/${id}/`, 303);
    }),
  );
  pages.post(
    "/people/:id/",
    withUser(async (context, actor, user) => {
      const parsed = await readForm(context, detailsForm);
      if (!parsed.success) throw new AccountError("Enter a name and an email address.");
      await accounts.updateProfile(actor, user.id, parsed.output);
      return context.redirect(`/people/${user.id}/`, 303);
    }),
  );
  pages.get(
    "/people/:id/data.json",
    withUser(async (context, _, { id }) => sendDataExport(context, await exportPersonForOwner(store, id))),
  );
  pages.post(
    "/people/:id/removal",
    withUser(async (context, actor, { id }) => {
      const parsed = await readForm(context, removalForm);
      if (!parsed.success) throw new AccountError("Choose what happens to their posts.");
      const isPurged = await removePerson(store, { personId: id, by: actor.id, texts: parsed.output.texts });
      if (isPurged) return context.redirect("/people/", 303);
      return renderPage(context, options, "People", renderMessagePage("User removed", purgeDelayed), 200, actor);
    }),
  );
}
