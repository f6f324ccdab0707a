import type { Value } from "@fieldbook/check";
import { Rejected } from "../recorder.ts";
import type { Recorder } from "../recorder.ts";
import type { Session } from "./sql.ts";
import type { TestTable } from "./test-table.ts";

export type Action = "read" | "write" | "insert" | "search" | "touch" | "read list" | "append" | "commit" | "abort";

/** The keys that scripts insert. Histories have no predicates, so a search is recorded as a read of each one. */
const searchableKeys = ["g", "h"];

/** Runs one transaction step by step and records it. */
export class Transaction {
  /** The database's error message, if it aborted the transaction. */
  abortReason: string | undefined;
  readonly #table: TestTable;
  readonly #session: Session;
  readonly #recorder: Recorder;
  /** The invocation's steps. They're filled in as they run, and its reads have no values. */
  readonly #invoked: Value[] = [];
  readonly #completed: Value[] = [];
  #complete: ReturnType<Recorder["invoke"]> | undefined;

  constructor(table: TestTable, session: Session, recorder: Recorder) {
    this.#table = table;
    this.#session = session;
    this.#recorder = recorder;
  }

  /**
   * Runs a step and describes what happened.
   *
   * @returns Undefined if the step was skipped because the database had already aborted the transaction.
   * @throws Error for anything but a conflict. No faults are injected here, so that test has no verdict.
   */
  async step(action: Action, key = ""): Promise<string | undefined> {
    if (this.abortReason !== undefined) return undefined;
    const begin = this.#complete === undefined ? this.#table.setting.begin : [];
    this.#complete ??= this.#recorder.invoke("txn", this.#invoked);
    try {
      for (const statement of begin) await this.#session.query(statement);
      return await this.#run(action, key);
    } catch (error) {
      // Without a transaction, earlier statements have already committed, so nothing can be recorded as aborted.
      if (!(error instanceof Rejected) || this.#table.setting.begin.length === 0) throw error;
      this.abortReason = error.message;
      await this.#session.query("rollback");
      this.#complete("fail");
      return `is aborted: ${error.message}`;
    }
  }

  async #run(action: Action, key: string): Promise<string> {
    const { name } = this.#table;
    const where = key === "" ? "where tag = 1" : `where k = '${key}'`;
    if (action === "commit" || action === "abort") return this.#end(action);
    if (action === "touch") {
      await this.#session.query(`update ${name} set n = n + 1 ${where}`);
      return `updates another column of ${key || "all matching rows"}`;
    }
    if (action === "read" || action === "read list" || action === "search") {
      return this.#read(action, key, `select k, v from ${name} ${where}`);
    }
    const value = this.#table.nextValue();
    this.#record(action === "append" ? "append" : "w", key, value);
    const [statement, description] = {
      write: [`update ${name} set v = '${value}' ${where}`, `writes ${key} = ${value}`],
      insert: [`insert into ${name} values ('${key}', '${value}', 1, 0)`, `inserts matching row ${key} = ${value}`],
      append: [`update ${name} set v = concat(v, ' ${value}') ${where}`, `appends ${value} to ${key}`],
    }[action];
    await this.#session.query(statement!);
    return description!;
  }

  async #read(action: "read" | "read list" | "search", key: string, statement: string): Promise<string> {
    const rows = await this.#session.query(statement);
    if (action !== "search" && rows.length !== 1) throw new Error(`Reading ${key} returned ${rows.length} rows.`);
    const values = (action === "search" ? searchableKeys : [key]).map((item) => {
      const text = rows.find(({ k }) => k === item)?.["v"];
      const numbers = typeof text === "string" ? (text.match(/\d+/g) ?? []).map(Number) : [];
      const value = action === "read list" ? numbers : (numbers[0] ?? null);
      this.#record("r", item, value);
      return value;
    });
    if (action === "search") return `queries: ${rows.length} matching ${rows.length === 1 ? "row" : "rows"}`;
    return `reads ${key} → ${values[0] === null ? "empty" : JSON.stringify(values[0])}`;
  }

  async #end(action: "commit" | "abort"): Promise<string> {
    const isControl = this.#table.setting.begin.length === 0;
    if (!isControl) await this.#session.query(action === "commit" ? "commit" : "rollback");
    if (action === "commit") this.#complete!("ok", this.#completed);
    else this.#complete!("fail");
    if (isControl) return action === "commit" ? "finishes" : "fails, with nothing to roll back";
    return action === "commit" ? "commits" : "rolls back";
  }

  #record(f: string, key: string, value: Value): void {
    this.#invoked.push([f, key, f === "r" ? null : value]);
    this.#completed.push([f, key, value]);
  }
}
