import * as v from "valibot";
import { route } from "../api/route.ts";
import type { Route } from "../api/route.ts";
import { exportPersonForOwner } from "../personal-data/personal-rows.ts";
import { removePerson } from "../personal-data/remove-person.ts";
import { AccountError } from "./account-error.ts";
import type { Accounts } from "./accounts.ts";
import { tokenScopes } from "./actor.ts";
import type { IssuedLink, AccountMailer } from "./account-mailer.ts";
import type { Team } from "./team.ts";
import { createApiToken, listApiTokens, revokeApiToken, tokenDays } from "./api-tokens.ts";
import { requireActor } from "../threads/permissions.ts";

const id = v.pipe(v.string("expected an ID"), v.nonEmpty("expected an ID"), v.maxLength(100, "expected an ID"));
const idParams = v.object({ id });
const roles = ["reader", "contributor", "editor", "owner"] as const;
const role = v.picklist(roles, `expected one of ${roles.join(", ")}`);
const scope = v.picklist(tokenScopes, "expected read, write, or manage");
const daysText = `expected an integer from ${tokenDays.min} to ${tokenDays.max}`;
const days = v.pipe(
  v.number(daysText),
  v.integer(daysText),
  v.minValue(tokenDays.min, daysText),
  v.maxValue(tokenDays.max, daysText),
);
const time = v.pipe(v.number(), v.integer(), v.minValue(0));
const name = v.pipe(
  v.string("expected a string"),
  v.regex(/\S/, "must not be empty"),
  v.maxLength(80, "must be at most 80 characters"),
);

const meResponse = v.strictObject({ id: v.string(), name: v.string(), role, scope: v.nullable(scope) });
const sessionsResponse = v.strictObject({
  sessions: v.array(v.strictObject({ id: v.string(), browser: v.string(), since: time })),
});
const tokensResponse = v.strictObject({
  tokens: v.array(
    v.strictObject({
      id: v.string(),
      name: v.string(),
      prefix: v.string(),
      scope,
      since: time,
      usedAt: v.nullable(time),
      /** Null if the token never expires. */
      expiresAt: v.nullable(time),
    }),
  ),
});
const peopleResponse = v.strictObject({
  people: v.array(
    v.strictObject({
      id: v.string(),
      name: v.string(),
      email: v.string(),
      role,
      shutOut: v.boolean(),
      lastSignIn: v.nullable(time),
    }),
  ),
});
const invitationsResponse = v.strictObject({
  invitations: v.array(
    v.strictObject({ id: v.string(), role: v.string(), email: v.nullable(v.string()), expiresAt: time }),
  ),
});
/** The secret is returned only once. */
const secretResponse = v.strictObject({ secret: v.string() });
const issuedLinkResponse = v.strictObject({
  secret: v.string(),
  link: v.string(),
  mailedTo: v.nullable(v.string()),
  /** The reason the mail server didn't accept the email. */
  mailProblem: v.nullable(v.string()),
});
const sentResponse = v.strictObject({ to: v.string(), taken: v.boolean(), problem: v.nullable(v.string()) });
const email = v.pipe(
  v.string("expected an email address"),
  v.email("expected an email address"),
  v.maxLength(254, "expected an email address"),
);
const personChange = v.strictObject({
  change: v.picklist([...roles, "shut-out"], `expected ${roles.join(", ")}, or shut-out`),
});

/** The account management API. Signing in and setting passwords are only available through pages. */
export const accountRoutes = ({ accounts, mailer }: Pick<Team, "accounts" | "mailer">): readonly Route[] => [
  ...selfRoutes(accounts),
  ...tokenRoutes(),
  ...peopleRoutes(accounts, mailer),
  ...personalDataRoutes(accounts),
  ...invitationRoutes(accounts, mailer),
  ...mailRoutes(mailer),
];

const mailRoutes = (mailer: AccountMailer): readonly Route[] => [
  route({
    name: "sendTestMail",
    method: "POST",
    path: "/operations/test-mail",
    summary: "Sends a test email to your address, and reports whether the mail server accepted it",
    needs: "owner",
    status: 200,
    response: sentResponse,
    handle: async ({ actor }) => {
      const sent = await mailer.sendTest(requireActor(actor));
      if (sent === null)
        throw new AccountError("Email isn't configured. Set FIELDBOOK_SMTP_URL and FIELDBOOK_MAIL_FROM.");
      return { status: 200, body: { to: sent.to, taken: sent.accepted, problem: sent.problem ?? null } };
    },
  }),
];

const selfRoutes = (accounts: Accounts): readonly Route[] => [
  route({
    name: "readMe",
    method: "GET",
    path: "/account",
    summary: "The current user: name, role, and the token's scope",
    needs: "reader",
    status: 200,
    response: meResponse,
    handle: async ({ actor }) => {
      const me = requireActor(actor);
      return { status: 200, body: { id: me.id, name: me.name, role: me.role, scope: me.scope ?? null } };
    },
  }),
  route({
    name: "listSessions",
    method: "GET",
    path: "/account/sessions",
    summary: "Lists your sessions, newest first",
    needs: "reader",
    needsManageScope: true,
    status: 200,
    response: sessionsResponse,
    handle: async ({ actor }) => ({
      status: 200,
      body: { sessions: await accounts.listSessions(requireActor(actor)) },
    }),
  }),
  route({
    name: "revokeSession",
    method: "DELETE",
    path: "/account/sessions/:id",
    summary: "Ends one of your sessions",
    needs: "reader",
    needsManageScope: true,
    params: idParams,
    status: 200,
    response: sessionsResponse,
    handle: async ({ actor, params }) => {
      await accounts.revokeSession(requireActor(actor), params.id);
      return { status: 200, body: { sessions: await accounts.listSessions(requireActor(actor)) } };
    },
  }),
];

const tokenRoutes = (): readonly Route[] => [
  route({
    name: "listTokens",
    method: "GET",
    path: "/account/tokens",
    summary: "Lists your tokens, without their secrets",
    needs: "reader",
    needsManageScope: true,
    status: 200,
    response: tokensResponse,
    handle: async ({ store, actor }) => ({
      status: 200,
      body: { tokens: await listApiTokens(store, requireActor(actor)) },
    }),
  }),
  route({
    name: "createToken",
    method: "POST",
    path: "/account/tokens",
    summary: "Creates a token, which is shown only once",
    needs: "reader",
    needsManageScope: true,
    body: v.strictObject({ name, scope, days: v.optional(days) }),
    status: 201,
    response: secretResponse,
    handle: async ({ store, actor, body }) => ({
      status: 201,
      body: { secret: await createApiToken(store, requireActor(actor), body) },
    }),
  }),
  route({
    name: "revokeToken",
    method: "DELETE",
    path: "/account/tokens/:id",
    summary: "Revokes one of your tokens",
    needs: "reader",
    needsManageScope: true,
    params: idParams,
    status: 200,
    response: tokensResponse,
    handle: async ({ store, actor, params }) => {
      await revokeApiToken(store, requireActor(actor), params.id);
      return { status: 200, body: { tokens: await listApiTokens(store, requireActor(actor)) } };
    },
  }),
];

const toLinkResponse = ({ secret, link, mail }: IssuedLink) => ({
  status: 201 as const,
  body: { secret, link, mailedTo: mail?.accepted === true ? mail.to : null, mailProblem: mail?.problem ?? null },
});

const peopleRoutes = (accounts: Accounts, mailer: AccountMailer): readonly Route[] => [
  route({
    name: "listPeople",
    method: "GET",
    path: "/people",
    summary: "Lists all users with their roles",
    needs: "owner",
    needsManageScope: true,
    status: 200,
    response: peopleResponse,
    handle: async () => ({ status: 200, body: { people: await accounts.listUsers() } }),
  }),
  route({
    name: "changePerson",
    method: "PATCH",
    path: "/people/:id",
    summary: "Changes a user's role, or blocks them",
    needs: "owner",
    needsManageScope: true,
    params: idParams,
    body: personChange,
    status: 200,
    response: peopleResponse,
    handle: async ({ actor, params, body }) => {
      await accounts.updateUser(requireActor(actor), params.id, body.change);
      return { status: 200, body: { people: await accounts.listUsers() } };
    },
  }),
  route({
    name: "allowSingleSignOn",
    method: "POST",
    path: "/people/:id/single-sign-on",
    summary: "Approves linking a new SSO identity to a user, and removes any old link with its sessions and tokens",
    needs: "owner",
    needsManageScope: true,
    params: idParams,
    status: 200,
    response: peopleResponse,
    handle: async ({ actor, params }) => {
      await accounts.allowSingleSignOn(requireActor(actor), params.id);
      return { status: 200, body: { people: await accounts.listUsers() } };
    },
  }),
  route({
    name: "offerNewPassword",
    method: "POST",
    path: "/people/:id/new-password",
    summary: "Creates a password reset link for a user, and emails it if email is configured",
    needs: "owner",
    needsManageScope: true,
    params: idParams,
    status: 201,
    response: issuedLinkResponse,
    handle: async ({ actor, params }) =>
      toLinkResponse(await mailer.issuePasswordReset(requireActor(actor), params.id)),
  }),
];

const personalDataRoutes = (accounts: Accounts): readonly Route[] => [
  route({
    name: "exportPerson",
    method: "GET",
    path: "/people/:id/data",
    summary: "Exports a user's data by table, without secrets or their private work",
    needs: "owner",
    needsManageScope: true,
    params: idParams,
    status: 200,
    response: v.strictObject({ data: v.unknown() }),
    handle: async ({ store, params }) => ({
      status: 200,
      body: { data: await exportPersonForOwner(store, params.id) },
    }),
  }),
  route({
    name: "removePerson",
    method: "DELETE",
    path: "/people/:id",
    summary: 'Permanently removes a user, and deletes their posts or attributes them to "Former member"',
    needs: "owner",
    needsManageScope: true,
    params: idParams,
    query: v.object({ texts: v.optional(v.picklist(["kept", "deleted"], "expected kept or deleted"), "kept") }),
    status: 200,
    response: peopleResponse,
    handle: async ({ store, actor, params, query }) => {
      await removePerson(store, { personId: params.id, by: requireActor(actor).id, texts: query.texts });
      return { status: 200, body: { people: await accounts.listUsers() } };
    },
  }),
];

const invitationRoutes = (accounts: Accounts, mailer: AccountMailer): readonly Route[] => [
  route({
    name: "listInvitations",
    method: "GET",
    path: "/invitations",
    summary: "Lists unused invitations and password reset links, newest first",
    needs: "owner",
    needsManageScope: true,
    status: 200,
    response: invitationsResponse,
    handle: async () => ({ status: 200, body: { invitations: await accounts.listInvitations() } }),
  }),
  route({
    name: "invite",
    method: "POST",
    path: "/invitations",
    summary: "Creates a single-use invitation that expires in seven days, and emails it if possible",
    needs: "owner",
    needsManageScope: true,
    body: v.strictObject({ role, email: v.optional(email) }),
    status: 201,
    response: issuedLinkResponse,
    handle: async ({ actor, body }) => toLinkResponse(await mailer.invite(requireActor(actor), body.role, body.email)),
  }),
  route({
    name: "revokeInvitation",
    method: "DELETE",
    path: "/invitations/:id",
    summary: "Revokes an unused invitation or password reset link",
    needs: "owner",
    needsManageScope: true,
    params: idParams,
    status: 200,
    response: invitationsResponse,
    handle: async ({ actor, params }) => {
      await accounts.revokeInvitation(requireActor(actor), params.id);
      return { status: 200, body: { invitations: await accounts.listInvitations() } };
    },
  }),
];
