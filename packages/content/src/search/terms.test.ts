import { expect, it } from "vitest";
import { splitWords, toTerms } from "./terms.ts";

const listTerms = (text: string) => splitWords(text).flatMap(toTerms);

it.each([
  "users can't log in",
  "USERS CAN’T LOG IN",
  "cannot log into Grafana",
  "unable to log in this morning",
  "Log in with SSO",
  "Logging in fails",
  "once you're logged in, wait",
  "the log-in page",
  "nobody can sign in",
  "sign-in is slow",
])("reads a login in: %s", (text) => {
  expect(listTerms(text).filter((term) => /^(?:log|sign)/.test(term))).toEqual(["login"]);
});

it.each([
  "the log in Kafka",
  "logging in production",
  "what to log in production",
  "What not to log in a service",
  "logs in S3",
  "errors are logged in JSON",
  "log index",
  "log output",
])("reads a log in: %s", (text) => expect(listTerms(text).filter((term) => term.startsWith("log"))).toEqual(["log"]));

it("reads a logout, and leaves longer words alone", () => {
  expect(listTerms("logged out, backlog in, design in")).toEqual(["logout", "backlog", "design"]);
});
