import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { openFieldbookStore } from "../../packages/server/src/index.ts";
import { Accounts } from "../../packages/server/src/accounts/accounts.ts";
import { getAccountDatabase } from "../../packages/server/src/accounts/account-tables.ts";
import { summarize } from "./measure.ts";
import type { Bench, Row } from "./measure.ts";
import { startServer } from "./start-server.ts";

const publicUrl = "http://handbook.test";
const secret = "only for this bench, 0123456789abcdef";
const password = "correct horse battery";
/** Users give up and close the page after this long. */
const timeoutMs = 1_000;

const makeEmail = (index: number): string => `person-${index}@example.org`;

/** Creates users with a shared password that's hashed once, since setup isn't being measured. */
async function addUsers(dataDir: string, count: number): Promise<void> {
  const store = await openFieldbookStore({ dataDir });
  const accounts = new Accounts(store, { publicUrl, secret });
  const first = { name: "First", email: makeEmail(0), password };
  await accounts.accept((await accounts.setUp()) ?? "", first, new Headers());
  const db = getAccountDatabase(store);
  const user = await db.selectFrom("user").selectAll().executeTakeFirstOrThrow();
  const account = await db.selectFrom("account").selectAll().executeTakeFirstOrThrow();
  for (let index = 1; index < count; index += 1) {
    const id = `person-${index}`;
    await db
      .insertInto("user")
      .values({ ...user, id, email: makeEmail(index) })
      .execute();
    const row = { ...account, id, accountId: id, userId: id };
    await db.insertInto("account").values(row).execute();
  }
  await store.close();
}

interface SignInResult {
  readonly seconds: number;
  /** Seconds spent waiting beyond the first Retry-After. Absent if the user wasn't rate-limited. */
  readonly extraWait?: number;
}

/** Signs in like a real user, retrying after the suggested wait. */
async function signIn(url: string, index: number): Promise<SignInResult> {
  const startedAt = performance.now();
  const seconds = (): number => (performance.now() - startedAt) / 1_000;
  let expectedAt: number | undefined;
  for (;;) {
    const response = await post(url, index);
    if (response.status === 303)
      return { seconds: seconds(), ...(expectedAt !== undefined && { extraWait: seconds() - expectedAt }) };
    const retryAfter = Number(response.headers.get("Retry-After"));
    if (response.status !== 503 || !(retryAfter > 0)) throw new Error(`Sign-in returned ${response.status}.`);
    expectedAt ??= seconds() + retryAfter;
    await wait(retryAfter * 1_000);
  }
}

const post = (url: string, index: number, signal?: AbortSignal): Promise<Response> =>
  fetch(`${url}/sign-in/`, {
    method: "POST",
    redirect: "manual",
    headers: { "Sec-Fetch-Site": "same-origin" },
    body: new URLSearchParams({ email: makeEmail(index), password }),
    ...(signal !== undefined && { signal }),
  });

const summarizeSample = (value: number): Row["ours"] => summarize([value]);

const buildRow = (description: string, unit: string, ours: Row["ours"], bar?: Row["bar"]): Row => ({
  bench: "sign-in",
  description,
  unit,
  ours,
  ...(bar !== undefined && { bar }),
});

/** Simulates a whole company signing in from one IP address after an announcement. */
export const benchmarkSignIn: Bench = async (options, listener) => {
  const userCount = Math.ceil(200 / options.divisor);
  const burstSize = Math.ceil(60 / options.divisor);
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-sign-in-"));
  writeFileSync(join(dir, "index.html"), "<!doctype html><title>Home</title>");
  const dataDir = join(dir, "data");
  await addUsers(dataDir, userCount);
  const settings = {
    FIELDBOOK_DATA: dataDir,
    FIELDBOOK_URL: publicUrl,
    FIELDBOOK_SECRET: secret,
    FIELDBOOK_LOG: "off",
  };
  const server = await startServer(
    { ...settings, FIELDBOOK_ACCOUNTS: "on" },
    { args: ["--folder", dir], oneCore: false },
  );
  const { url } = server;
  try {
    listener.progress(`${userCount} users within a minute`);
    const steadyResults = await Promise.all(
      Array.from({ length: userCount }, async (_, index) => {
        await wait((index * 60_000) / options.divisor / userCount);
        return signIn(url, index);
      }),
    );
    listener.progress(`${burstSize} users at once`);
    const burstResults = await Promise.all(Array.from({ length: burstSize }, (_, index) => signIn(url, index)));
    listener.progress("one user after a burst of abandoned sign-ins");
    await Promise.allSettled(
      Array.from({ length: burstSize }, (_, index) => post(url, index, AbortSignal.timeout(timeoutMs))),
    );
    const after = await signIn(url, 0);
    const maxExtraWait = Math.max(0, ...burstResults.map((item) => item.extraWait ?? 0));
    const times = steadyResults.map(({ seconds }) => seconds);
    return [
      buildRow(
        `successful sign-ins, ${userCount} spread evenly over a minute`,
        "people",
        summarizeSample(times.length),
        {
          kind: "min",
          value: userCount,
        },
      ),
      buildRow("time to sign in", "s", summarize(times), { kind: "max", value: 2 }),
      buildRow(
        `longest wait, ${burstSize} users at once`,
        "s",
        summarizeSample(Math.max(...burstResults.map(({ seconds }) => seconds))),
      ),
      buildRow("longest wait beyond the page's estimate", "s", summarizeSample(maxExtraWait), {
        kind: "max",
        value: 2,
      }),
      buildRow("one sign-in after a burst of abandoned ones", "s", summarizeSample(after.seconds), {
        kind: "max",
        value: 2,
      }),
    ];
  } finally {
    await server.stop();
    rmSync(dir, { recursive: true, force: true });
  }
};
