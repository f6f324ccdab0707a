import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createHash } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { createStep } from "../checks/runs.fixture.ts";
import type { Finding, Result } from "../types.ts";
import { findSettings, parseSettings } from "./env-files.ts";
import { Redactor } from "./redactor.ts";

const createRedactor = (env: string, route = "POST /orders") => new Redactor([createStep(route)], parseSettings(env));
const base64 = (text: string): string => Buffer.from(text).toString("base64");

function createResult(key: string, text: string): Result {
  const replay = { reads: [text], commands: [`curl --data-raw '${text}'`], staggered: [] };
  const finding: Finding = {
    key,
    check: "lost",
    route: key.split(" ").slice(1, 3).join(" "),
    summary: text,
    needsReview: false,
    formerKeys: [key],
    states: [{ label: "With the fault", changes: [text], bodies: [text] }],
    diagram: text,
    causes: [{ case: "1.1", when: text, error: text, replay }],
  };
  return { findings: [finding], coverage: [], notes: [text], unknown: [text] };
}

it.each([
  ["KEY=made-up-key-0123456789", 'api_key="made-up-key-0123456789"', 'api_key="$KEY"'],
  ["KEY=made-up-key-0123456789", '"made-up... and ...-key-0123456789"', '"$KEY... and ...$KEY"'],
  ["export PIN='4821' # The door.", "pin 4821, total 148210", "pin $PIN, total 148210"],
  ["WORD=swordfish", "<Buffer 73 77 6f 72 64 66 69 73 68>", "<Buffer $WORD>"],
  ["WORD=swordfish", "got swordfish\\nswordfish", "got $WORD\\n$WORD"],
  ["WORD=abc#defghijk", "abc#defghijk", "$WORD"],
  ["WORD=first-one\nWORD=second-one", "first-one second-one", "$WORD $WORD"],
  ["WORD='open \"sesame\" now'", 'open \\"sesame\\" now, open+%22sesame%22+now', "$WORD, $WORD"],
  [
    'PEM="-----BEGIN KEY-----\nabcdefghijklmnop\nqrstuvwxyzabcdef\n-----END KEY-----"',
    "< qrstuvwxyzabcdef >",
    "<$PEM>",
  ],
  ["HOOK=https://chat.example/hooks/abc/def", "chat.example POST /hooks/abc/def", "chat.example POST /$HOOK"],
  ["HOOK=https://chat.example/?a=1&token=x7y8", "GET /?token=x7y8", "GET /?token=$HOOK"],
  ["DB=postgres://me:p%40ss@db.example/orders", "bad p@ss for db.example/orders", "bad $DB for db.example/orders"],
  ["BASE=https://a.example\nHOOK=${BASE}/hooks/abcdef", "POST /hooks/abcdef", "POST $HOOK"],
  ["DB_PASSWORD='Xk9$QRT7z'", "bad Xk9$QRT7z, or Xk9$Q...", "bad $DB_PASSWORD, or $DB_PASSWORD..."],
  ["SMTP=smtp://me:a$BCD1@mail.example", "bad a$BCD1", "bad $SMTP"],
  ["DB=$DATABASE_URL?sslmode=disable", "Use $DATABASE_URL.", "Use $DATABASE_URL."],
  ["WORDS=swordfish, marlin", "got marlin", "got $WORDS"],
  ['LOGIN={"account":"ann","pw":"tr0ub4"}', "account tr0ub4", "account $LOGIN"],
  ["", 'call="POST /hooks/T0A/MadeUpConfigSecret0123456"', 'call="POST /hooks/T0A/HIDDEN"'],
  ["", "POST /hooks/MadeUpConfigSecre... failed", "POST /hooks/HIDDEN failed"],
  ["", "https://t.example/bot12:madeup0token-abcdefgh/send", "https://t.example/HIDDEN/send"],
  [
    "",
    "https://ghp_madeup0token@git.example ssh://git@git.example",
    "https://HIDDEN@git.example ssh://git@git.example",
  ],
  ["DSN=host=db password=x7y8z", "rejected x7y8z", "rejected $DSN"],
  [
    "",
    "amqp://me:hunter2@mq/ GET /a?access_token=abcdefgh&page=2",
    "amqp://me:HIDDEN@mq/ GET /a?access_token=HIDDEN&page=2",
  ],
])("with %j, hides %j", (env, text, hidden) => {
  expect(
    createRedactor(env)
      .hideInText(text)
      .replaceAll(/ ?(\$PEM) ?/g, "$1"),
  ).toBe(hidden);
});

it("leaves a report alone if its settings are short values, common words, or its own names", () => {
  const env = `A=1\nB=true\nPORT=3000\nC=\nDRIVER=database\nQUEUE=orders\nPASSWORD=password\nDSN=$DATABASE_URL
    AUTH_HOST=auth.payments.example\nSELF=http://localhost/api/v1/orders`;
  const text =
    "case 1.1: true, 3000 orders in the database at auth.payments.example. Use $DATABASE_URL and a password.";
  const result = createResult("lost POST /api/v1/orders @1a2b3c (auth.payments.example, orders)", text);
  expect(createRedactor(env, "POST /api/v1/orders").hideInResult(result)).toEqual(result);
});

it("leaves IDs, words, and file names in paths alone", () => {
  const text = `PUT /v1/orders/4f9a01bc, GET /posts/a-long-title-from-2024,
    and file:///app/chunks/4f9a01bc4f9a01bc4f9a01bc.js`;
  expect(createRedactor("").hideInText(text)).toBe(text);
});

it("shows a refused host from a setting, so that its advice can be pasted, but not a secret beside it", () => {
  const advice = "cache-b.internal:6380 was refused. Add --ignore cache-b.internal:6380.";
  const result = { findings: [], coverage: [], notes: [], unknown: [advice, "Add --ignore k8Xw2pQ7zR4m.example."] };
  const redactor = createRedactor("CACHES=cache-a.internal,cache-b.internal\nTOKEN=k8Xw2pQ7zR4m");
  expect(redactor.hideInResult(result).unknown).toEqual([advice, "Add --ignore $TOKEN.example."]);
});

it("hides a password that's also part of a refused host's name", () => {
  const unknown = ["Add --ignore billingdb.internal:5432."];
  const result = { findings: [], coverage: [], notes: ["password=billingdb"], unknown };
  expect(createRedactor("DB_PASSWORD=billingdb").hideInResult(result).notes).toEqual(["password=$DB_PASSWORD"]);
});

it("hides a UUID in a path, which is the only secret of some ping URLs", () => {
  const text = "GET https://ping.example/3f2b8c1d-0000-4000-8000-123456789abc/fail";
  expect(createRedactor("").hideInText(text)).toBe("GET https://ping.example/HIDDEN/fail");
});

it("gives a route with a secret the same key after the secret changes, and still matches its old key", () => {
  for (const token of ["tok4f9a01bc77", "hunter2"]) {
    const [redactor, key] = [createRedactor(`TOKEN=${token}`), `lost POST /hooks/${token} @hook (events)`];
    const result = redactor.hideInResult(createResult(key, token));
    expect(JSON.stringify(result)).not.toContain(token);
    expect([result.findings[0]!.key, redactor.hideInName(key)]).toEqual(
      Array.from({ length: 2 }, () => "lost POST /hooks/$TOKEN @hook (events)"),
    );
    expect(result.findings[0]!.causes[0]!.replay!.commands).toEqual(["curl --data-raw 'HIDDEN_TOKEN'"]);
  }
});

it("hides a request's own placeholders in its route and in a reason, and leaves case IDs alone", () => {
  const secrets = Object.entries({ "{{$dotenv ROOM}}": "blue-room", "{{$dotenv ID}}": "1" });
  const redactor = new Redactor([{ ...createStep("POST /blue-room"), secrets }], []);
  expect(redactor.hideInName("lost POST /blue-room")).toBe("lost POST /{{$dotenv ROOM}}");
  expect(redactor.hideInText("case 1.1: no blue-room")).toBe("case 1.1: no {{$dotenv ROOM}}");
});

it("never shows 12 characters of a secret, however it's encoded and wherever it's cut", () => {
  for (let seed = 0; seed < 40; seed++) {
    const bytes = createHash("sha256").update(String(seed)).digest();
    const value = `s${[...bytes].map((byte) => String.fromCodePoint(33 + (byte % 94))).join("")}`.replaceAll("$", "é");
    const redactor = new Redactor([], [["VALUE", value]]);
    const forms = [value, JSON.stringify(value), encodeURIComponent(value), base64(`${"u".repeat(seed % 3)}:${value}`)];
    for (const form of forms) {
      const hidden = redactor.hideInText(`<${form.slice(seed % 7, form.length - (seed % 5))}>`);
      expect(hidden.replace("$VALUE", "").length, form).toBeLessThan(12);
    }
  }
});

it("finds .env files above and below the project, and those that a command names", () => {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-env-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const found = [".env", "app/.env.local", "app/.envrc", "app/config/prod.env", "app/secrets.txt", "app/set.sh"];
  for (const path of [...found, "app/node_modules/a/.env", "app/notes.txt"]) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), `FIELDBOOK_FILE=${path}`);
  }
  symlinkSync(".env", join(root, "app/.env"));
  const command = "source set.sh && FIELDBOOK_FILE='in line' node --env-file=secrets.txt app.js";
  const values = findSettings(join(root, "app"), [], [command]).flatMap(([name, value]) =>
    name === "FIELDBOOK_FILE" ? value : [],
  );
  expect(new Set(values)).toEqual(new Set([...found, "in line"]));
});

it.each([
  ["UTF-16", Buffer.from("\uFEFFFIELDBOOK_KEY=secret\r\n", "utf16le")],
  ["UTF-16 without a mark", Buffer.from("FIELDBOOK_KEY=secret\r\n", "utf16le")],
  ["Latin-1", Buffer.from("# Café\nFIELDBOOK_KEY=secret\n", "latin1")],
])("finds the settings in a file in %s", (_, bytes) => {
  const root = mkdtempSync(join(tmpdir(), "settings-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, ".env"), bytes);
  expect(findSettings(root, [], [])).toContainEqual(["FIELDBOOK_KEY", "secret"]);
});
