import { parseRequests } from "@fieldbook/probe";
import { expect, it } from "vitest";
import { epochMs } from "../internals/clocks.ts";
import { redirectDatabases } from "./environment.ts";

it.each([
  ["?sslmode=disable", "?sslmode=disable"],
  ["?sslmode=verify-full&sslrootcert=ca.pem", "?sslmode=disable"],
  ["?pool=5&schema=shop&options=-csearch_path%3Dshop", "?schema=shop&options=-csearch_path%3Dshop"],
  ["?host=db.example&port=6543", ""],
])("keeps a URL's schema and TLS parameters, but not its server: %s", (given, kept) => {
  const env = { DATABASE_URL: `postgres://me@db.example/real${given}` };
  expect(redirectDatabases(env, "postgres://app@db/app")).toEqual({ DATABASE_URL: `postgres://app@db/app${kept}` });
});

it("doesn't take a word that ends in PORT or PASS for a Redis setting", () => {
  const env = { REDIS_TRANSPORT: "tcp", REDIS_CACHE_BYPASS: "1", REDISPORT: "1", REDIS_CACHE_PASS: "secret" };
  expect(redirectDatabases(env, "postgres://app@db/app")).toEqual({ REDISPORT: "6379", REDIS_CACHE_PASS: "" });
});

it("takes {{$timestamp}} from the simulator's clock", () => {
  expect(parseRequests("POST /a\n\n{{$timestamp}}", "requests.http")[0]!.body).toBe(String(epochMs / 1000));
});
