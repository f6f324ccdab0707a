import { randomBytes } from "node:crypto";
import { UserError } from "@fieldbook/kernel";
import { getErrorMessage } from "../recorder.ts";
import type { Session, Setting, SqlDatabase } from "./sql.ts";

export const sessionCount = 4;

/** The only table that the tests touch, with the sessions that use it at one setting. */
export class TestTable {
  readonly name = `fieldbook_${randomBytes(6).toString("hex")}`;
  readonly setting: Setting;
  readonly sessions: Session[] = [];
  readonly #database: SqlDatabase;
  #mayExist = false;
  #lastValue = 0;

  constructor(database: SqlDatabase, setting: Setting) {
    this.#database = database;
    this.setting = setting;
  }

  async create(): Promise<void> {
    while (this.sessions.length < sessionCount) this.sessions.push(await this.#database.connect(this.setting));
    this.#mayExist = true;
    await this.sessions[0]!.query(
      `create table ${this.name} (k varchar(9) primary key, v varchar(2000), tag int default 0, n int default 0)`,
    );
  }

  /** Leaves one row with an empty value for each key. */
  async reset(keys: readonly string[]): Promise<void> {
    const rows = keys.map((key) => `('${key}', '')`).join(", ");
    await this.sessions[0]!.query(`delete from ${this.name}`);
    await this.sessions[0]!.query(`insert into ${this.name} (k, v) values ${rows}`);
    this.#lastValue = 0;
  }

  /** Every write has a unique value, so that the checker knows which one a read saw. */
  nextValue(): number {
    return ++this.#lastValue;
  }

  /** Closes the sessions to release their locks, then drops the table from a new one. */
  async drop(): Promise<void> {
    await Promise.all(this.sessions.splice(0).map(async (session) => session.close()));
    if (!this.#mayExist) return;
    let session: Session | undefined;
    try {
      session = await this.#database.connect(this.setting);
      await session.query(`drop table if exists ${this.name}`);
    } catch (error) {
      throw new UserError(
        `Can't drop the test table ${this.name}: ${getErrorMessage(error)}. Drop it if it still exists.`,
      );
    } finally {
      await session?.close();
    }
  }
}
