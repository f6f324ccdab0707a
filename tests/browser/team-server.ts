import { freePort } from "@fieldbook/test-servers";
import type { ChildProcess } from "node:child_process";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { repoPath } from "../../tools/shared/paths.mjs";
import { buildSiteIfStale, siteDir } from "../../tools/serving/site.mjs";

/** A team server that a test can kill and restart. */
export class TeamServer {
  readonly #scratch = mkdtempSync(join(tmpdir(), "fieldbook-threads-"));
  readonly dir = join(this.#scratch, "site");
  #port = 0;
  #process: ChildProcess | undefined;
  output = "";

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  async prepare(): Promise<void> {
    await buildSiteIfStale();
    cpSync(siteDir, this.dir, { recursive: true });
    this.#port = await freePort();
    await this.start();
  }

  async start(): Promise<void> {
    const main = repoPath("packages", "server", "src", "main.ts");
    const server = spawn(process.execPath, [main, "--folder", this.dir, "--port", String(this.#port)], {
      env: {
        ...process.env,
        FIELDBOOK_DATA: join(this.#scratch, "data"),
        FIELDBOOK_ACCOUNTS: "on",
        FIELDBOOK_URL: this.url,
        FIELDBOOK_SECRET: "only for tests, 0123456789abcdefghij",
      },
    });
    this.#process = server;
    const ready = new Promise<void>((resolve, reject) => {
      const onOutput = (chunk: unknown): void => {
        this.output += String(chunk);
        if (this.output.includes("Fieldbook is open")) resolve();
      };
      server.stdout.on("data", onOutput);
      server.stderr.on("data", onOutput);
      server.once("close", () => reject(new Error(this.output)));
    });
    await ready;
  }

  /** Waits for the owner link, which goes to a different stream than the startup message and may arrive later. */
  async ownerLink(): Promise<string> {
    for (;;) {
      const link = /become the owner: (\S+)\n/.exec(this.output)?.[1];
      if (link !== undefined) return link;
      await wait(10);
    }
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    const closed = once(this.#process!, "close");
    this.#process!.kill(signal);
    await closed;
    this.output = "";
  }

  async close(): Promise<void> {
    await this.stop("SIGKILL");
    rmSync(this.#scratch, { recursive: true, force: true });
  }
}
