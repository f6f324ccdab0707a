import { afterEach, expect, it, vi } from "vitest";
import { isThreadLink, fetchPostedRun } from "./posted-run.ts";
import { SetupError } from "./setup.ts";

const fragment = "#thread=01920000-0000-7000-8000-000000000000";
afterEach(() => void vi.unstubAllGlobals());

/** Stubs the server with a fixed response. */
const stubResponse = (body: object, status = 200): void =>
  void vi.stubGlobal("fetch", async (url: string) =>
    url === "/api/v1/threads/01920000-0000-7000-8000-000000000000" ? Response.json(body, { status }) : Response.error(),
  );

it("reads a system's run from its thread, or explains why it can't", async () => {
  expect([fragment, "#run=abc", "#thread=x"].map(isThreadLink)).toEqual([true, false, false]);
  const counterexample = { format: "fieldbook counterexample 2", system: "raft" };
  stubResponse({ thread: { run: { counterexample } } });
  expect(JSON.parse(await fetchPostedRun(fragment))).toEqual(counterexample);
  stubResponse({ thread: { run: null } });
  await expect(fetchPostedRun(fragment)).rejects.toThrow("This thread doesn't include a lab run.");
  stubResponse({ title: "Not signed in", status: 401, detail: "Sign in." }, 401);
  await expect(fetchPostedRun(fragment)).rejects.toThrow(SetupError);
});
