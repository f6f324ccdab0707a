import { expect, it } from "vitest";
import { assertRenamed, oldNames } from "./old-settings.ts";
import { allSettings } from "./operations/all-settings.ts";
import { readAllSettings } from "./run-server.ts";

const team = { FIELDBOOK_URL: "https://handbook.example.org" };

it.each(oldNames)("stops a configured team at %s, until it's renamed or empty", (name) => {
  expect(allSettings.map((setting) => setting.name)).toContain(`FIELDBOOK_${name}`);
  const check = (more: object) => () => assertRenamed({ ...team, [name]: "hunter2", ...more });
  expect(check({})).toThrow(`${name} is now FIELDBOOK_${name}`);
  expect(check({})).not.toThrow("hunter2");
  expect(check({ [`FIELDBOOK_${name}`]: "" })).toThrow(`${name}=`);
  expect(check({ [`FIELDBOOK_${name}`]: "ours" })).not.toThrow();
  for (const empty of ["", " ", '""']) expect(check({ [name]: empty })).not.toThrow();
  expect(check({ FIELDBOOK_URL: "" })).not.toThrow();
});

it("accepts either form of a secret as its new name", () => {
  expect(() => assertRenamed({ ...team, SMTP_URL: "a", FIELDBOOK_SMTP_URL_FILE: "/b" })).not.toThrow();
  expect(() => assertRenamed({ ...team, SMTP_URL_FILE: "/a", FIELDBOOK_SMTP_URL: "b" })).not.toThrow();
});

it("stops at a forgotten SSO limit, even on loopback", () => {
  const sso = { FIELDBOOK_OIDC_DISCOVERY_URL: "https://login.example.org", SMTP_URL: "smtp://shop" };
  expect(() => assertRenamed(sso)).not.toThrow();
  expect(() => assertRenamed({ ...sso, OIDC_DOMAINS: "example.org" })).toThrow("FIELDBOOK_OIDC_DOMAINS");
});

it("configures nothing with an old name, and only sends telemetry with accounts", () => {
  const own = { ...team, FIELDBOOK_DATA: "/data", FIELDBOOK_ACCOUNTS: "on", FIELDBOOK_SECRET: "x".repeat(32) };
  const others = Object.fromEntries(oldNames.map((name) => [name, "nonsense"]));
  expect(readAllSettings({ ...own, ...others })).toEqual(readAllSettings(own));
  const telemetry = { ...own, OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:4318" };
  expect(readAllSettings(telemetry).telemetrySettings).toBeDefined();
  expect(readAllSettings({ ...telemetry, FIELDBOOK_ACCOUNTS: "off" }).telemetrySettings).toBeUndefined();
});
