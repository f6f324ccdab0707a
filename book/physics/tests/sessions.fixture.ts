import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { connect, startPostgres, trial } from "@fieldbook/test-servers";
import type { Trial } from "@fieldbook/test-servers";

type Session = Awaited<ReturnType<typeof connect>>;

interface SqlTrial {
  readonly file: string;
  readonly name: string;
  readonly saw: string;
  /** The control runs the same scenario with one part of the snippet removed. */
  readonly control: { readonly name: string; readonly remove: string };
  readonly run: (sql: string, first: Session, second: Session) => Promise<void>;
}

/** Returns the first column of the first row. */
export async function readValue(session: Session, text: string): Promise<unknown> {
  const { rows } = await session.query<unknown[]>({ text, rowMode: "array" });
  return rows[0]?.[0];
}

/** Waits until another session is waiting for a lock. */
export async function waitForBlocked(session: Session): Promise<void> {
  for (let attempt = 0; attempt < 3000; attempt += 1) {
    if ((await readValue(session, "SELECT 1 FROM pg_locks WHERE NOT granted")) === 1) return;
    await sleep(10);
  }
  throw new Error("No session waited for a lock.");
}

/** Tests a snippet and its control, each with two sessions on a new database. */
export const sqlTrial = ({ file, name, saw, control, run }: SqlTrial): Trial =>
  trial({
    tools: ["postgresql"],
    async run(context) {
      const snippet = context.blocks[file]!;
      assert.ok(snippet.includes(control.remove));
      const server = await startPostgres();
      const attempt = async (sql: string): Promise<string> => {
        const url = await server.newDatabase();
        await run(sql, await connect(url), await connect(url));
        return saw;
      };
      try {
        await context.testCase(name, () => attempt(snippet));
        await context.control(control.name, () => attempt(snippet.replace(control.remove, "")));
      } finally {
        await server.stop();
      }
    },
  });
