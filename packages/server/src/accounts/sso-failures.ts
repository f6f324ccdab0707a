/** Advice for the log, by OAuth error code (RFC 6749, section 4.1.2.1). */
const advice = new Map([
  ["access_denied", "Unless the user canceled, check that they're assigned to the application at the provider."],
  ["invalid_scope", "The provider rejected a scope. Set FIELDBOOK_OIDC_SCOPES to the scopes it allows."],
  ["server_error", "Check the provider's status."],
  ["temporarily_unavailable", "Check the provider's status."],
]);

/** Explains an error that the provider sent to the callback. The text comes from a URL, so it's quoted and truncated. */
export function explainProviderError(code: string, description: string | null): string {
  const reason = JSON.stringify([code, description].filter(Boolean).join(": ").slice(0, 300));
  const hint = advice.get(code) ?? "Check the application's settings at the provider.";
  return `The provider returned ${reason}. ${hint}`;
}

export const groupOverage =
  "The provider didn't list the user's groups, which Entra ID does above 200. Have it send only the groups assigned to the application.";

/** Our own reasons to deny a sign-in, explained for the log. `signInProblems` has the messages for users. */
export const denials = {
  no_email:
    "The provider sent no email address in the ID token or UserInfo. Check that the user has one, that FIELDBOOK_OIDC_SCOPES includes email if it's set, and the provider's claim mapping.",
  malformed_email:
    "The provider sent a malformed email address, or one with a look-alike character. Correct the user's address at the provider, or check its claim mapping.",
  no_group:
    "The user has no group in FIELDBOOK_OIDC_ROLES. If they should have access, check their groups and FIELDBOOK_OIDC_ROLE_CLAIM. Unless FIELDBOOK_OIDC_DEFAULT_ROLE is none, you can also invite their verified address at /people/.",
  groups_not_listed: groupOverage,
  not_invited:
    "The user has no account and no open invitation. If they should have access, invite them at /people/. To admit people without invitations, set FIELDBOOK_OIDC_DOMAINS or FIELDBOOK_OIDC_ROLES. See docs/hosting/single-sign-on.md#who-can-sign-in.",
  account_not_linked:
    "An account has the user's address, but isn't linked to this identity. If it's the same person, approve single sign-on for them at /people/.",
  blocked_identity:
    "The user's identity or address is blocked, and has no account. If they should have access, invite them again at /people/.",
  wrong_domain: "The user's email domain isn't in FIELDBOOK_OIDC_DOMAINS. If they should have access, add it.",
  unverified_email:
    "The provider didn't mark the address as verified. The user needs an invitation at /people/ or a domain in FIELDBOOK_OIDC_DOMAINS, and both require that. Check the provider's email_verified claim. On Entra ID, add the optional claim xms_edov to the ID token.",
  personal_account:
    "The user has a personal Google account, which FIELDBOOK_OIDC_DOMAINS doesn't admit even with a company address. If they should have access, invite them or approve single sign-on at /people/.",
};

export type Denial = keyof typeof denials;
