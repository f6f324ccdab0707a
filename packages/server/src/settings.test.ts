import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readSettings, SettingsError } from "./settings.ts";

describe("settings", () => {
  it("default to a single local user", () => {
    const settings = readSettings({ HOME: "/srv/ada", FIELDBOOK_DATABASE_URL: "" });
    expect(settings.dataDir).toMatch(/\/\.local\/share\/fieldbook$/);
    expect(settings).toEqual({ dataDir: settings.dataDir, connections: 10 });
  });

  it("are read from the environment", () => {
    expect(
      readSettings({
        FIELDBOOK_DATA: "/var/lib/fieldbook",
        FIELDBOOK_DATABASE_URL: "postgres://a:b@db/fieldbook?sslmode=disable",
        FIELDBOOK_DATABASE_CONNECTIONS: "20",
        FIELDBOOK_URL: "https://handbook.example.org/",
        FIELDBOOK_FRAMED_BY: "https://Wiki.example.org:443/; http://localhost:8080,",
        FIELDBOOK_SMTP_URL: "smtp://mail:587",
        FIELDBOOK_MAIL_FROM: "Fieldbook <f@example.org>",
      }),
    ).toEqual({
      dataDir: "/var/lib/fieldbook",
      databaseUrl: "postgres://a:b@db/fieldbook?sslmode=disable",
      connections: 20,
      publicUrl: "https://handbook.example.org",
      framedBy: ["https://wiki.example.org", "http://localhost:8080"],
      mail: { url: "smtp://mail:587", from: "Fieldbook <f@example.org>" },
    });
  });

  it("read secrets from files, unless both forms are set", () => {
    const dir = mkdtempSync(join(tmpdir(), "fieldbook-settings-"));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const file = join(dir, "database");
    writeFileSync(file, "postgres://a:b@db/fieldbook?sslmode=disable\n");
    expect(readSettings({ FIELDBOOK_DATABASE_URL_FILE: file }).databaseUrl).toBe(
      "postgres://a:b@db/fieldbook?sslmode=disable",
    );
    expect(() => readSettings({ FIELDBOOK_DATABASE_URL_FILE: file, FIELDBOOK_DATABASE_URL: "x" })).toThrow("not both");
    expect(() => readSettings({ FIELDBOOK_DATABASE_URL_FILE: `${file}2` })).toThrow(
      /^FIELDBOOK_DATABASE_URL_FILE: .* can't be read/,
    );
  });

  it.each([
    [{ FIELDBOOK_DATA: "data" }, /^FIELDBOOK_DATA: expected an absolute path; got "data"\.$/],
    [{ XDG_DATA_HOME: "data" }, /^XDG_DATA_HOME: expected an absolute path; got "data"\./],
    [
      { FIELDBOOK_DATABASE_URL: "mysql://me:secret@db/x" },
      /^FIELDBOOK_DATABASE_URL: expected a URL that starts with postgres:\/\/ or/,
    ],
    [{ FIELDBOOK_DATABASE_CONNECTIONS: "many" }, /^FIELDBOOK_DATABASE_CONNECTIONS: expected an integer/],
    [{ FIELDBOOK_URL: "handbook.example.org" }, /^FIELDBOOK_URL: expected a URL that starts with http:\/\//],
    [{ FIELDBOOK_URL: "https://example.org/book" }, /^FIELDBOOK_URL: expected a URL without a path/],
    [{ FIELDBOOK_FRAMED_BY: "https://a.example.org/wiki" }, /^FIELDBOOK_FRAMED_BY: expected sites without a path/],
    [{ FIELDBOOK_FRAMED_BY: "https://a.example.org 'self'" }, /^FIELDBOOK_FRAMED_BY: expected sites/],
    [{ FIELDBOOK_SMTP_URL: "smtp://mail" }, /^FIELDBOOK_MAIL_FROM: expected a sender address/],
    [{ FIELDBOOK_SMTP_URL: "smtp://mail", FIELDBOOK_MAIL_FROM: "nobody" }, /^FIELDBOOK_MAIL_FROM: expected an address/],
    [
      { FIELDBOOK_SMTP_URL: "mail:587", FIELDBOOK_MAIL_FROM: "a@b.c" },
      /^FIELDBOOK_SMTP_URL: expected a URL that starts with smtp:\/\//,
    ],
  ])("reject %j with the name and a fix", (environment, message) => {
    expect(() => readSettings(environment)).toThrow(SettingsError);
    expect(() => readSettings(environment)).toThrow(message);
    expect(() => readSettings(environment)).not.toThrow(/secret/);
  });
});
