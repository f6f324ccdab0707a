import { describe, expect, it } from "vitest";
import { SettingsError } from "../settings.ts";
import { readTeamSettings } from "./team-settings.ts";

const url = "https://handbook.example.org";
const secret = "0123456789abcdef0123456789abcdef";
const enabled = { FIELDBOOK_ACCOUNTS: "on", FIELDBOOK_SECRET: secret };

describe("account settings", () => {
  it("are undefined unless accounts are enabled", () => {
    expect(readTeamSettings({ FIELDBOOK_SECRET: secret }, url)).toBeUndefined();
  });

  it("are read from the environment", () => {
    expect(readTeamSettings(enabled, url)).toEqual({ publicUrl: url, secret, trustedProxies: 0 });
    const oidc = {
      FIELDBOOK_OIDC_DISCOVERY_URL: "https://login.example.org/x",
      FIELDBOOK_OIDC_CLIENT_ID: "a",
      FIELDBOOK_OIDC_CLIENT_SECRET: "b",
    };
    expect(readTeamSettings({ ...enabled, ...oidc, FIELDBOOK_TRUSTED_PROXIES: "2" }, url)).toMatchObject({
      trustedProxies: 2,
      oidc: { discoveryUrl: "https://login.example.org/x", clientId: "a", clientSecret: "b" },
    });
  });

  it("include role mappings and session limits", () => {
    const oidc = {
      FIELDBOOK_OIDC_DISCOVERY_URL: "https://login.example.org/x",
      FIELDBOOK_OIDC_CLIENT_ID: "a",
      FIELDBOOK_OIDC_CLIENT_SECRET: "b",
    };
    const roles = {
      FIELDBOOK_OIDC_ROLES: "cn=leads,ou=it = Editor; engineering=contributor;",
      FIELDBOOK_OIDC_SESSION_HOURS: "8",
    };
    expect(readTeamSettings({ ...enabled, ...oidc, ...roles }, url)).toMatchObject({
      roleRules: {
        defaultRole: undefined,
        claim: "groups",
        roles: new Map([
          ["cn=leads,ou=it", "editor"],
          ["engineering", "contributor"],
        ]),
      },
      sessionLimits: { ssoMaxAgeMs: 8 * 3_600_000, passwordMaxAgeMs: 30 * 24 * 3_600_000 },
    });
    const membersOnly = { ...enabled, ...oidc, FIELDBOOK_OIDC_DEFAULT_ROLE: "none" };
    expect(readTeamSettings({ ...membersOnly, ...roles }, url)?.roleRules?.defaultRole).toBe("none");
    const strict = {
      FIELDBOOK_OIDC_DOMAINS: "Example.org, b.example",
      FIELDBOOK_PASSWORDS: "owners",
      FIELDBOOK_OIDC_ISSUER: "https://a.example",
    };
    expect(readTeamSettings({ ...membersOnly, ...strict }, url)).toMatchObject({
      passwords: "owners",
      oidc: { issuer: "https://a.example" },
      roleRules: { domains: ["example.org", "b.example"] },
    });
    expect(() => readTeamSettings({ ...membersOnly, FIELDBOOK_OIDC_DOMAINS: "*.example.org" }, url)).toThrow(
      /expected a domain/,
    );
    expect(() => readTeamSettings({ ...membersOnly, FIELDBOOK_PASSWORDS: "off" }, url)).toThrow(/"all" or "owners"/);
    expect(() => readTeamSettings({ ...enabled, FIELDBOOK_PASSWORDS: "owners" }, url)).toThrow(
      /^FIELDBOOK_OIDC_DISCOVERY_URL/,
    );
    for (const invalid of [
      { FIELDBOOK_OIDC_ROLES: "leads" },
      { FIELDBOOK_OIDC_ROLES: "leads=owner" },
      { FIELDBOOK_OIDC_DEFAULT_ROLE: "admin" },
    ]) {
      expect(() => readTeamSettings({ ...enabled, ...oidc, ...invalid }, url)).toThrow(
        /^FIELDBOOK_OIDC_(?:ROLES|DEFAULT_ROLE): expected/,
      );
    }
    expect(() => readTeamSettings({ ...enabled, FIELDBOOK_SESSION_DAYS: "0" }, url)).toThrow(/from 1 to 365/);
  });

  it.each([
    [{ FIELDBOOK_ACCOUNTS: "yes" }, url, /^FIELDBOOK_ACCOUNTS: expected "on" or "off"/],
    [{ FIELDBOOK_ACCOUNTS: "on" }, url, /^FIELDBOOK_SECRET is not set.*openssl/],
    [enabled, undefined, /^FIELDBOOK_URL is not set/],
    [{ ...enabled, FIELDBOOK_SECRET: "hunter2" }, url, /^FIELDBOOK_SECRET: expected at least 32 characters/],
    [{ ...enabled, FIELDBOOK_TRUSTED_PROXIES: "all" }, url, /^FIELDBOOK_TRUSTED_PROXIES: expected a number/],
    [{ ...enabled, FIELDBOOK_OIDC_DISCOVERY_URL: "login" }, url, /^FIELDBOOK_OIDC_DISCOVERY_URL: expected a URL/],
    [{ ...enabled, FIELDBOOK_OIDC_DISCOVERY_URL: "https://l" }, url, /^FIELDBOOK_OIDC_CLIENT_ID is not set/],
  ])("reject %j at %s with the name and a fix, but not the secret", (environment, publicUrl, message) => {
    const read = () => readTeamSettings(environment, publicUrl);
    expect(read).toThrow(SettingsError);
    expect(read).toThrow(message);
    expect(read).not.toThrow(/hunter2/);
  });
});

it("ignores the quotes that --env-file keeps, except in the cookie secret", () => {
  const environment = {
    FIELDBOOK_ACCOUNTS: "'on'",
    FIELDBOOK_SECRET: `"${"s".repeat(32)}"`,
    FIELDBOOK_OIDC_DISCOVERY_URL: "https://login.example.org/",
    FIELDBOOK_OIDC_CLIENT_ID: "id",
    FIELDBOOK_OIDC_CLIENT_SECRET: "secret",
    FIELDBOOK_OIDC_ROLES: '"engineering=contributor; platform leads=editor"',
    FIELDBOOK_OIDC_SCOPES: '"email groups"',
  };
  const settings = readTeamSettings(environment, "https://handbook.example.org");
  expect(Object.fromEntries(settings!.roleRules!.roles)).toEqual({
    engineering: "contributor",
    "platform leads": "editor",
  });
  expect(settings).toMatchObject({
    secret: environment.FIELDBOOK_SECRET,
    oidc: { scopes: ["openid", "email", "groups"] },
  });
});
