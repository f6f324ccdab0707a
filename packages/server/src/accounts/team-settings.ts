import { SettingsError, createSettingReader } from "../settings.ts";
import type { Environment, SettingDescription } from "../settings.ts";
import { defaultRoleRules } from "./sync-profile.ts";
import type { SsoRole, RoleRules } from "./sync-profile.ts";
import { defaultSessionLimits } from "./session-limits.ts";
import type { SignInSettings } from "./sign-in.ts";
import { foldAddress } from "./email-address.ts";

export interface TeamSettings extends SignInSettings {
  /** The number of trusted proxies in front of the server. */
  readonly trustedProxies: number;
}

export const teamSettingDescriptions: readonly SettingDescription[] = [
  {
    name: "FIELDBOOK_ACCOUNTS",
    meaning: "`on` enables accounts and makes the handbook private.",
    fallback: "`off`",
  },
  {
    name: "FIELDBOOK_SECRET",
    meaning: "Cookie signing secret, at least 32 characters. Accounts require this and `FIELDBOOK_URL`.",
    fallback: "none",
  },
  {
    name: "FIELDBOOK_TRUSTED_PROXIES",
    meaning: "Number of proxies in front of the server, 0 to 9. That many `X-Forwarded-For` entries are trusted.",
    fallback: "`0`",
  },
  {
    name: "FIELDBOOK_OIDC_DISCOVERY_URL",
    meaning: "Enables SSO: `https://login.example.org/.well-known/openid-configuration`.",
    fallback: "no SSO",
  },
  { name: "FIELDBOOK_OIDC_CLIENT_ID", meaning: "Required with `FIELDBOOK_OIDC_DISCOVERY_URL`.", fallback: "none" },
  { name: "FIELDBOOK_OIDC_CLIENT_SECRET", meaning: "Required with `FIELDBOOK_OIDC_DISCOVERY_URL`.", fallback: "none" },
  {
    name: "FIELDBOOK_OIDC_ISSUER",
    meaning: "The provider's exact issuer, if `FIELDBOOK_OIDC_DISCOVERY_URL` is an alias.",
    fallback: "from the URL",
  },
  {
    name: "FIELDBOOK_OIDC_DOMAINS",
    meaning: "Admits these email domains through SSO, and denies all others: `example.org example.com`.",
    fallback: "none",
  },
  { name: "FIELDBOOK_PASSWORDS", meaning: "`owners` requires SSO for everyone else.", fallback: "`all`" },
  {
    name: "FIELDBOOK_OIDC_DEFAULT_ROLE",
    meaning:
      "`reader`, `contributor`, or `editor` admits everyone with that role. `none` requires a group or an invitation.",
    fallback: "unset",
  },
  {
    name: "FIELDBOOK_OIDC_ROLES",
    meaning: "Admits groups, with roles: `engineering=contributor; platform leads=editor`. The highest match wins.",
    fallback: "none",
  },
  { name: "FIELDBOOK_OIDC_ROLE_CLAIM", meaning: "Claim that lists a user's groups.", fallback: "`groups`" },
  {
    name: "FIELDBOOK_OIDC_SCOPES",
    meaning:
      "Scopes to request, separated by spaces. The default adds `groups` if `FIELDBOOK_OIDC_ROLES` is set and the provider lists it.",
    fallback: "`openid profile email`",
  },
  {
    name: "FIELDBOOK_OIDC_SESSION_HOURS",
    meaning: "Maximum session age for SSO users, 1 to 8760 hours.",
    fallback: "`24`",
  },
  {
    name: "FIELDBOOK_SESSION_DAYS",
    meaning: "Maximum session age for other users, 1 to 365 days.",
    fallback: "`30`",
  },
];

type Get = (name: string) => string | undefined;

const minSecretLength = 32;
const hourMs = 60 * 60 * 1_000;

function readCount(get: Get, name: string, max: number): number | undefined {
  const text = get(name);
  if (text === undefined) return undefined;
  const count = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  if (count >= 1 && count <= max) return count;
  throw new SettingsError(`${name}: expected an integer from 1 to ${max}; got "${text}".`);
}

const ssoRoles = ["reader", "contributor", "editor"] as const;

function readRole(name: string, text: string): SsoRole {
  const role = ssoRoles.find((ssoRole) => ssoRole === text.trim().toLowerCase());
  if (role !== undefined) return role;
  throw new SettingsError(`${name}: expected the role reader, contributor, or editor; got "${text.trim()}".`);
}

const readDefaultRole = (text: string): SsoRole | "none" =>
  text.toLowerCase() === "none" ? "none" : readRole("FIELDBOOK_OIDC_DEFAULT_ROLE", text);

function readDomains(get: Get): readonly string[] | undefined {
  const domains = get("FIELDBOOK_OIDC_DOMAINS")
    ?.split(/[\s,]+/)
    .map(foldAddress);
  const invalid = domains?.find((domain) => !/^[a-z\d-]+(?:\.[a-z\d-]+)*$/.test(domain));
  if (invalid === undefined) return domains;
  throw new SettingsError(`FIELDBOOK_OIDC_DOMAINS: expected a domain such as example.org; got "${invalid}".`);
}

function readPasswords(get: Get): "owners" | undefined {
  const passwords = get("FIELDBOOK_PASSWORDS") ?? "all";
  if (passwords === "all") return undefined;
  if (passwords !== "owners")
    throw new SettingsError(`FIELDBOOK_PASSWORDS: expected "all" or "owners"; got "${passwords}".`);
  if (get("FIELDBOOK_OIDC_DISCOVERY_URL") !== undefined) return passwords;
  throw new SettingsError("FIELDBOOK_OIDC_DISCOVERY_URL is not set, but FIELDBOOK_PASSWORDS=owners requires it.");
}

function readRoleRules(get: Get): RoleRules {
  const pairs = (get("FIELDBOOK_OIDC_ROLES") ?? "").split(";").filter((pair) => pair.trim() !== "");
  const roles = pairs.map((pair): [string, SsoRole] => {
    // A group can be an LDAP distinguished name, which contains "=".
    const separator = pair.lastIndexOf("=");
    if (separator < 1)
      throw new SettingsError(
        `FIELDBOOK_OIDC_ROLES: expected a group and its role, such as engineering=contributor; got "${pair.trim()}".`,
      );
    return [pair.slice(0, separator).trim(), readRole("FIELDBOOK_OIDC_ROLES", pair.slice(separator + 1))];
  });
  const defaultRole = get("FIELDBOOK_OIDC_DEFAULT_ROLE");
  return {
    defaultRole: defaultRole === undefined ? undefined : readDefaultRole(defaultRole),
    domains: readDomains(get),
    claim: get("FIELDBOOK_OIDC_ROLE_CLAIM") ?? defaultRoleRules.claim,
    roles: new Map(roles),
  };
}

/**
 * Reads the account settings. Returns undefined if accounts are disabled.
 *
 * @throws SettingsError for the first missing or invalid setting. The message never includes a secret.
 */
export function readTeamSettings(environment: Environment, publicUrl: string | undefined): TeamSettings | undefined {
  const get = createSettingReader(environment);
  const requireSetting = (name: string, hint: string): string => {
    const value = get(name);
    if (value === undefined) throw new SettingsError(`${name} is not set. ${hint}`);
    return value;
  };
  const accounts = get("FIELDBOOK_ACCOUNTS") ?? "off";
  if (accounts === "off") {
    const dependent = ["FIELDBOOK_OIDC_DISCOVERY_URL", "FIELDBOOK_OIDC_CLIENT_ID"].find(
      (name) => get(name) !== undefined,
    );
    if (dependent === undefined) return undefined;
    throw new SettingsError(
      `FIELDBOOK_ACCOUNTS is off, but ${dependent} is set and requires it. Set FIELDBOOK_ACCOUNTS to on.`,
    );
  }
  if (accounts !== "on") {
    throw new SettingsError(`FIELDBOOK_ACCOUNTS: expected "on" or "off"; got "${accounts}".`);
  }
  if (publicUrl === undefined) {
    throw new SettingsError("FIELDBOOK_URL is not set. Set it to the handbook's public URL.");
  }
  const secret = requireSetting("FIELDBOOK_SECRET", "Create one with: openssl rand -base64 32");
  if (secret.length < minSecretLength) {
    throw new SettingsError(
      "FIELDBOOK_SECRET: expected at least 32 characters. Create one with: openssl rand -base64 32",
    );
  }
  const proxies = get("FIELDBOOK_TRUSTED_PROXIES") ?? "0";
  if (!/^\d$/.test(proxies)) {
    throw new SettingsError(`FIELDBOOK_TRUSTED_PROXIES: expected a number from 0 to 9; got "${proxies}".`);
  }
  const days = readCount(get, "FIELDBOOK_SESSION_DAYS", 365);
  const hours = readCount(get, "FIELDBOOK_OIDC_SESSION_HOURS", 8_760);
  const sessionLimits =
    days === undefined && hours === undefined
      ? undefined
      : {
          passwordMaxAgeMs: days === undefined ? defaultSessionLimits.passwordMaxAgeMs : days * 24 * hourMs,
          ssoMaxAgeMs: hours === undefined ? defaultSessionLimits.ssoMaxAgeMs : hours * hourMs,
        };
  const settings = { publicUrl, secret, trustedProxies: Number(proxies), sessionLimits, passwords: readPasswords(get) };
  const discoveryUrl = get("FIELDBOOK_OIDC_DISCOVERY_URL");
  if (discoveryUrl === undefined) {
    const dependent = ["FIELDBOOK_OIDC_CLIENT_ID", "FIELDBOOK_OIDC_CLIENT_SECRET", "FIELDBOOK_OIDC_DOMAINS"].find(
      (name) => get(name) !== undefined,
    );
    if (dependent === undefined) return settings;
    throw new SettingsError(`FIELDBOOK_OIDC_DISCOVERY_URL is not set, but ${dependent} requires it.`);
  }
  if (!/^https?:$/.test(URL.parse(discoveryUrl)?.protocol ?? "")) {
    throw new SettingsError("FIELDBOOK_OIDC_DISCOVERY_URL: expected a URL that starts with https://.");
  }
  const providerHint = "Your provider issues it when you register the handbook.";
  const clientId = requireSetting("FIELDBOOK_OIDC_CLIENT_ID", providerHint);
  const configuredScopes = get("FIELDBOOK_OIDC_SCOPES")
    ?.split(/[\s,]+/)
    .filter((scope) => scope !== "");
  const scopes = configuredScopes && [...new Set(["openid", ...configuredScopes])];
  const clientSecret = requireSetting("FIELDBOOK_OIDC_CLIENT_SECRET", providerHint);
  const oidc = { discoveryUrl, issuer: get("FIELDBOOK_OIDC_ISSUER"), clientId, clientSecret, scopes };
  return { ...settings, roleRules: readRoleRules(get), oidc };
}
