import { PasswordHasher } from "./passwords.ts";
import { defaultRoleRules } from "./sync-profile.ts";
import type { TeamSettings } from "./team-settings.ts";

/** Full-cost hashing dominated test time, so only the `PasswordHasher` tests use it. */
const hasher = new PasswordHasher(16);

export const createTestSettings = (publicUrl: string, trustedProxies = 0): TeamSettings => ({
  publicUrl,
  secret: "only for tests, 0123456789abcdefghij",
  trustedProxies,
  hasher,
  // Most SSO tests are about what happens after admission.
  roleRules: { ...defaultRoleRules, defaultRole: "reader" },
});
