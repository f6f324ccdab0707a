import { userInfo } from "node:os";
import { fileURLToPath } from "node:url";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { getErrorMessage } from "./recorder.ts";
import { describeTarget, hideUrls, parseTarget } from "./target.ts";

const file = fileURLToPath(import.meta.url);
const ca = expect.any(String) as string;
const optionalTls = { rejectUnauthorized: false, isOptional: true };

// Parsing never connects to anything.
describe("a database URL", () => {
  it("is decoded and prefers TLS on loopback", () => {
    expect(parseTarget(" postgresql://m%40e:p%23w@[::1]:5433/my%20db\n")).toEqual({
      scheme: "postgresql",
      target: { host: "::1", port: 5433, database: "my db", user: "m@e", password: "p#w", tls: optionalTls },
    });
  });

  it.each(["db.example.com", "192.0.2.1", "127.0.0.1.example.com", "localhost.example.com", "0.0.0.0"])(
    "requires --allow-host for %s, and then verifies TLS",
    (host) => {
      const url = `postgres://me@${host}:5432/test`;
      expect(() => parseTarget(url)).toThrow(`add --allow-host ${host}`);
      expect(() => parseTarget(url, "other.example.com")).toThrow("isn't this machine");
      expect(parseTarget(url, host.toUpperCase()).target.tls).toEqual({ rejectUnauthorized: true });
    },
  );

  it.each([
    ["postgresql+asyncpg://me@localhost/test", "postgresql", { port: 5432 }],
    ["postgres://localhost", "postgres", { user: userInfo().username, database: userInfo().username }],
    ["postgres://me@localhost/test?schema=app&connect_timeout=5&", "postgres", { schema: "app" }],
    ["postgres://me@localhost/test?port=1&port=2&dbname=b", "postgres", { port: 2, database: "b" }],
    ["jdbc:postgresql://localhost/test?user=me&password=a+b%26=", "postgresql", { user: "me", password: "a+b&=" }],
    ["mysql+pymysql://me@localhost/test?charset=utf8mb4", "mysql", { port: 3306 }],
    ["mysql2://me@localhost/test?encoding=utf8mb4&pool=5", "mysql", { port: 3306 }],
    ["postgres://me@localhost/test?sslmode=require&supa=base-pooler.x", "postgres", { port: 5432 }],
    ["jdbc:postgresql://localhost/test?password=a&reWriteBatchedInserts=true", "postgresql", { password: "a" }],
    ["jdbc:mysql://localhost/test?useSSL=false&allowPublicKeyRetrieval=true", "mysql", { tls: undefined }],
    ["jdbc:mysql://localhost/test?useSSL=true", "mysql", { tls: { rejectUnauthorized: false } }],
    [
      "jdbc:mysql://localhost/test?useSSL=true&verifyServerCertificate=true",
      "mysql",
      { tls: { rejectUnauthorized: true } },
    ],
    ["me:p@:/%?#@tcp(127.0.0.1:4)/test?parseTime=true", "mysql", { user: "me", password: "p@:/%?#", port: 4 }],
    ["me@tcp([::1])/test?tls=true", "mysql", { host: "::1", port: 3306, tls: { rejectUnauthorized: true } }],
  ])("%s is accepted", (url, scheme, target) => {
    expect(parseTarget(url)).toMatchObject({ scheme, target });
  });

  it.each([
    ["sslmode=disable", undefined],
    ["ssl-mode=DISABLED", undefined],
    ["sslmode=prefer", optionalTls],
    ["sslmode=require", { rejectUnauthorized: false }],
    ["channel_binding=require", { rejectUnauthorized: false }],
    ["sslmode=require&sslrootcert=FILE", { rejectUnauthorized: true, skipsHostCheck: true, ca }],
    ["ssl-mode=VERIFY_CA&ssl-ca=FILE", { rejectUnauthorized: true, skipsHostCheck: true, ca }],
    ["sslMode=VERIFY_IDENTITY", { rejectUnauthorized: true }],
    ["sslrootcert=system", { rejectUnauthorized: true }],
  ])("sets up TLS for %s", (query, tls) => {
    const url = `postgres://me@localhost/test?${query.replace("FILE", encodeURIComponent(file))}`;
    expect(parseTarget(url).target.tls).toEqual(tls);
  });

  it("doesn't name an option that may be the rest of a password", () => {
    const url = "postgres://localhost/test?password=a&secret";
    expect(parseTarget(url).warnings).toEqual(["The URL's option number 2 is unknown, so it's ignored."]);
    expect(() => parseTarget(`${url}ssl`)).toThrow(/^The URL's option number 2 /);
  });

  it("warns about an unknown option", () => {
    expect(parseTarget("mysql://localhost/test?schema=app").warnings).toEqual([expect.stringContaining('"schema"')]);
  });

  it("hides a Go DSN's password in an error about a flag", () => {
    expect(hideUrls("error: unknown option '--ulr=me:se'cret@tcp(localhost)/a'")).toBe(
      "error: unknown option '--ulr=…",
    );
  });

  it.each([
    ["postgres:///test", "has no host"],
    ["mysql://me@127.0.0.1/", "has no database"],
    ["postgres://me@127.0.0.1:5432/test?host=db.example.com", "add --allow-host db.example.com"],
    ["postgres://me@127.0.0.1/test?hostaddr=192.0.2.1", 'option "hostaddr"'],
    ["postgres://me@127.0.0.1/test?options=-c%20a%3Db", 'option "options"'],
    ["postgres://me@127.0.0.1/test?default_transaction_isolation=serializable", "the isolation"],
    ["jdbc:mysql://127.0.0.1/test?sessionVariables=a", "the isolation"],
    ["me@tcp(127.0.0.1)/test?tx_isolation=a", "the isolation"],
    ["mysql://me@127.0.0.1/test?sslaccept=strict", "secured"],
    ["jdbc:mysql://127.0.0.1/test?useSSL=maybe", "true or false"],
    ["me:pw@tcp(db.example.com:3306)/test", "add --allow-host db.example.com"],
    ["postgres://me@127.0.0.1/test?port=x", "port must be"],
    ["postgres://me@127.0.0.1/test?sslmode=maybe", "sslmode must be"],
    ["postgres://me@127.0.0.1/test?sslmode=verify-ca", "needs the CA's file"],
    ["postgres://me@127.0.0.1/test?sslmode=require&sslrootcert=system", "needs sslmode=verify-full"],
    ["postgres://me@127.0.0.1/test?sslmode=disable&channel_binding=require", "needs TLS"],
    ["postgres://me@127.0.0.1:5432/test?sslrootcert=missing.pem", "Can't read the sslrootcert file"],
    ["postgres://me@localhost,db.example.com:5432/test", "a single hostname"],
    ["postgres://me@%2Ftmp:5432/test", "a single hostname"],
    ["host=localhost dbname=test", "isn't valid"],
    ["", "isn't valid"],
  ])("%s is rejected", (url, problem) => {
    expect(() => parseTarget(url)).toThrow(problem);
  });

  it("never shows its password, even if that isn't percent-encoded", () => {
    const noise = fc.string({ unit: fc.constantFrom(..."/?#@:%&=[] 1a".split("")), maxLength: 4 });
    const property = fc.property(noise, noise, noise, (before, middle, after) => {
      const url = `postgres://me:${before}secret${middle}secret${after}@127.0.0.1:5432/test`;
      let output: string;
      try {
        output = describeTarget(parseTarget(url).target);
      } catch (error) {
        output = getErrorMessage(error);
      }
      expect(output + hideUrls(`unknown option '--ulr=${url}'`)).not.toContain("secret");
    });
    fc.assert(property, { seed: 1, numRuns: 2000 });
  });
});
