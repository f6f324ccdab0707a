import { markup } from "../../threads/pages/html.ts";
import type { Html } from "../../threads/pages/html.ts";
import type { TeamUser } from "../list-users.ts";
import type { IssuedLink } from "../account-mailer.ts";
import type { InvitationResult } from "../invitation-queue.ts";
import { parseResetUserId } from "../create-invitation.ts";
import type { OpenInvitation } from "../create-invitation.ts";
import { formatDay, renderErrorNotice } from "./account-templates.ts";

const roles = ["reader", "contributor", "editor", "owner"] as const;

/** The invitation form's preselected role: the lowest one that can discuss. */
export const suggestedRole = "contributor";

export interface PeopleView {
  /** The users on the current page. */
  readonly people: readonly TeamUser[];
  /** All users, for labeling reset links. */
  readonly allUsers: readonly TeamUser[];
  /** The total number of matches. `skip` is the current page's offset. */
  readonly count: number;
  readonly skip: number;
  /** The search query. */
  readonly text: string;
  readonly open: readonly OpenInvitation[];
  /** Whether email is configured. */
  readonly sendsMail: boolean;
  readonly singleSignOn: boolean;
  /** A new invitation or reset link, which is shown only once. */
  readonly newLink?: IssuedLink & { readonly resetUserId?: string };
  /** The results of a bulk invitation. */
  readonly invited?: readonly InvitationResult[];
  /** Invitations whose email hasn't been sent, keyed by ID. */
  readonly unsent: ReadonlyMap<string, "queued" | "failed">;
  /** The contents of a rejected invitation form. */
  readonly submitted?: { readonly role: string; readonly email: string };
  readonly errorMessage?: string;
}

/** Longer pages are slow to load and search. */
export const usersPerPage = 50;

/** Hides a button behind a disclosure, because its action isn't easy to undo. */
const confirmButton = (id: string, change: string, title: string, button: string): Html =>
  markup`<details><summary>${title}</summary>
    <form method="post" action="/people/${id}"><button name="change" value="${change}">${button}</button></form></details>`;

const renderUserItem = ({ id, name, email, role, shutOut, lastSignIn }: TeamUser, singleSignOn: boolean): Html =>
  markup`<li>
    <form class="threads-row" method="post" action="/people/${id}">
      <span><bdi>${name}</bdi>, ${email}: ${shutOut ? "blocked" : role}<span class="threads-muted">, ${lastSignIn === null ? "never signed in" : `last signed in ${formatDay(lastSignIn)}`}</span></span>
      <select name="change" aria-label="Change ${name}">${roles.map((item) =>
        item === role ? markup`<option selected>${item}</option>` : markup`<option>${item}</option>`,
      )}</select><button>${shutOut ? "Unblock" : "Change role"}</button>
    </form>
    <div class="threads-row threads-muted">
      ${!shutOut && confirmButton(id, "shut-out", "Block", `Block ${name}, end their sessions, and revoke their tokens`)}
      ${confirmButton(id, "new-password", "New password", `Create a password reset link for ${name}`)}
      ${singleSignOn && confirmButton(id, "single-sign-on", "Single sign-on", `Link ${name} to the next SSO sign-in as ${email}, replacing any existing link and ending its sessions and tokens`)}
      <a href="/people/${id}/">Address, data, and removal</a>
    </div>
  </li>`;

const getName = (users: readonly TeamUser[], id: string | undefined): string =>
  users.find((user) => user.id === id)?.name ?? "someone";

function renderNewLinkSection({ newLink, allUsers }: PeopleView): Html | false {
  if (newLink === undefined) return false;
  const { link, mail, resetUserId } = newLink;
  const summary =
    resetUserId === undefined
      ? "One person can join with this link within seven days."
      : `${getName(allUsers, resetUserId)} can set a new password with this link within seven days.`;
  const delivery =
    mail === null
      ? "Send it only to that person."
      : mail.accepted
        ? `It was emailed to ${mail.to}. If it doesn't arrive, send the link yourself.`
        : `The mail server hasn't accepted the email to ${mail.to}. It will be retried, but you can send the link yourself. ${mail.problem ?? ""}`;
  return markup`<div class="threads-created" role="status"><p>${summary} ${delivery}</p>
    <p class="threads-row"><code data-link>${link}</code><button type="button" data-copy hidden>Copy the link</button></p></div>`;
}

function renderInvitation(invited: InvitationResult): Html {
  const { email, status } = invited;
  if (!("link" in invited)) {
    const reason =
      status === "member" ? "already has an account" : "already invited. Revoke that invitation to send a new one";
    return markup`<li>${email}: ${reason}</li>`;
  }
  const link = markup`<code>${invited.link}</code>`;
  return status === "queued"
    ? markup`<li>${email}: email queued <details><summary>Link</summary>${link}</details></li>`
    : markup`<li>${email}: send this link ${link}</li>`;
}

const renderBulkResults = (invited: readonly InvitationResult[] | undefined): Html | false =>
  invited !== undefined &&
  markup`<div class="threads-created" role="status"><p>Each link works once and expires in seven days.</p>
    <ul>${invited.map(renderInvitation)}</ul></div>`;

function renderPagination({ count, skip, text }: PeopleView): Html {
  const to = (offset: number): string => `/people/?${new URLSearchParams({ text, skip: String(offset) }).toString()}`;
  return markup`<p class="threads-row">${skip > 0 && markup`<a rel="prev" href="${to(Math.max(0, skip - usersPerPage))}">Previous</a>`}
    ${skip + usersPerPage < count && markup`<a rel="next" href="${to(skip + usersPerPage)}">Next</a>`}</p>`;
}

/** Lists unused links. */
const renderOpenLinksSection = (
  title: string,
  open: readonly OpenInvitation[],
  describe: (invitation: OpenInvitation) => string,
): Html | false =>
  open.length > 0 &&
  markup`<h2>${title}</h2><ul class="threads-list">${open.map(
    (item) =>
      markup`<li><form class="threads-row" method="post" action="/people/invitations/${item.id}/revoke">
        <span>${describe(item)}, until ${formatDay(item.expiresAt)}</span><button>Revoke</button></form></li>`,
  )}</ul>`;

export const renderPeoplePage = (view: PeopleView): Html => {
  const { people, open, sendsMail, singleSignOn, errorMessage, count, text, submitted, unsent } = view;
  const invitations = open.filter(({ role }) => parseResetUserId(role) === undefined);
  const secrets = open.filter(({ role }) => parseResetUserId(role) !== undefined);
  return markup`<h1>People</h1>${renderErrorNotice(errorMessage)}
    ${renderNewLinkSection(view)}${renderBulkResults(view.invited)}
    <h2>Invite</h2>
    <form class="threads-form" method="post" action="/people/invitations">
      <label>Role <select name="role">${roles.map((role) => markup`<option${role === (submitted?.role ?? suggestedRole) && markup` selected`}>${role}</option>`)}</select></label>
      <p class="threads-muted">Readers can't post. Contributors can discuss and suggest edits, editors also moderate and accept edits, and owners also manage people.</p>
      <label>${sendsMail ? "Email addresses to send links to (optional)" : "Email addresses, for your reference (optional)"}, one per line
        <textarea name="email" rows="2" autocomplete="off">${submitted?.email}</textarea></label>
      <button>Create invitation</button>
    </form>
    ${renderOpenLinksSection("Pending invitations", invitations, ({ id, role, email }) => `${email ?? "no address"}: ${role}${unsent.has(id) ? `, email ${unsent.get(id)}` : ""}`)}
    ${renderOpenLinksSection("Pending password reset links", secrets, ({ role }) => getName(view.allUsers, parseResetUserId(role)))}
    <h2>${count === 1 ? "1 person" : `${count} people`}</h2>
    <form class="threads-filter" method="get" action="/people/">
      <label>Name, email, or role <input name="text" type="search" value="${text}" /></label><button>Search</button>
    </form>
    <ul class="threads-list">${people.map((user) => renderUserItem(user, singleSignOn))}</ul>
    ${renderPagination(view)}`;
};

const renderConfirmationForm = ({ id, email }: TeamUser): Html =>
  markup`<form method="post" action="/people/${id}/confirmation">
    <p>This address isn't confirmed, so this account can't lead a track. Invitees type their own address, so ask the
      person who has ${email} whether this is their account.</p>
    <button name="email" value="${email}">Confirm that this account belongs to ${email}</button></form>`;

export const renderUserPage = (user: TeamUser, isConfirmed: boolean, errorMessage?: string): Html => {
  const { id, name, email, role, shutOut } = user;
  return markup`<h1 dir="auto">${name}</h1>${renderErrorNotice(errorMessage)}
    <p>${email}, ${shutOut ? "blocked" : role}. <a href="/people/${id}/data.json" download="person.json">Download their data</a>.</p>
    <h2>Name and email address</h2>
    <form class="threads-form" method="post" action="/people/${id}/">
      <label>Name <input name="name" required maxlength="80" value="${name}" /></label>
      <label>Email <input name="email" type="email" required maxlength="254" value="${email}" /></label>
      <button>Save</button>
    </form>
    ${isConfirmed ? markup`<p>This address is confirmed, so a track can name it as a lead.</p>` : renderConfirmationForm(user)}
    <h2>Remove</h2>
    <p>This deletes the account and all other data about ${name}. It can't be undone. To only revoke access, block them
      in <a href="/people/">the list</a>.</p>
    <form class="threads-form" method="post" action="/people/${id}/removal">
      <label>Posts and reviews <select name="texts">
        <option value="kept">keep them, attributed to “Former member”</option>
        <option value="deleted">delete their text too</option></select></label>
      <details><summary>Remove</summary><button>Permanently remove ${name}</button></details>
    </form>`;
};
