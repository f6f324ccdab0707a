/** Each role includes the permissions of the previous one. */
export type Role = "reader" | "contributor" | "editor" | "owner";

/** Each scope includes the previous one: reading, posting, and managing accounts. */
export const tokenScopes = ["read", "write", "manage"] as const;
export type TokenScope = (typeof tokenScopes)[number];

/** The user making a request. */
export interface Actor {
  readonly id: string;
  readonly name: string;
  readonly role: Role;
  /** The API token's scope. Absent for a session, which has all of the role's permissions. */
  readonly scope?: TokenScope;
}

/** Whether the actor's credential (a session or a token) can manage accounts. */
export const canManageAccounts = ({ scope }: Actor): boolean => scope === undefined || scope === "manage";

const order: Readonly<Record<Role, number>> = { reader: 0, contributor: 1, editor: 2, owner: 3 };

/** Whether the actor has at least this role. Anonymous users have none, because a team's handbook is private. */
export const isAtLeast = (actor: Actor | undefined, role: Role): boolean =>
  actor !== undefined && order[actor.role] >= order[role];

/** The only user when accounts are disabled. */
export const localUser: Actor = { id: "local", name: "Local", role: "owner" };

/** The author of the threads that the server starts itself. It has no account. */
export const reminderAuthor: Actor = { id: "reminders", name: "Review reminder", role: "contributor" };

/** The user that resolves a thread once its suggestion is published. It has no account. */
export const suggestionsAuthor: Actor = { id: "suggested-edits", name: "Suggested edits", role: "editor" };
