// Finds the installed database programs, and starts throwaway servers from them.
import * as databases from "@fieldbook/databases/launchers";
import { isUserError } from "@fieldbook/kernel";
import { NoVerdict } from "../backend.ts";
import { startMysql } from "./mysql.ts";
import { startPostgres } from "./postgres.ts";
import { startRedis } from "./redis.ts";
import type { Server, SqlServer } from "./server.ts";

/** The products that can serve each choice, best first, and the Debian package to suggest. */
const choices = {
  postgres: { products: [databases.postgres], install: "postgresql" },
  mysql: { products: [databases.mysql, databases.mariadb], install: "default-mysql-server" },
  mariadb: { products: [databases.mariadb], install: "mariadb-server" },
  redis: { products: [databases.redis, databases.valkey], install: "redis-server" },
};

export class PrivateServers {
  readonly running: Server[] = [];
  /** Each server's product and version. */
  readonly titles: string[] = [];
  readonly #sandboxes: databases.Sandbox[] = [];
  readonly #isIsolated: boolean;

  constructor(isIsolated: boolean) {
    this.#isIsolated = isIsolated;
  }

  startDatabase(choice: "postgres" | "mysql" | "mariadb"): Promise<SqlServer> {
    return this.#start(choice, (sandbox, id) =>
      id === "mysql" || id === "mariadb" ? startMysql(sandbox, id) : startPostgres(sandbox, this.#isIsolated),
    );
  }

  /** Call it after `startDatabase`, if there's a database. */
  startRedis(): Promise<Server> {
    const options = { isIsolated: this.#isIsolated, hasDatabase: this.running.length > 0 };
    return this.#start("redis", (sandbox, id) => startRedis(sandbox, `${id}-server`, options));
  }

  async #start<Started extends Server>(
    choice: keyof typeof choices,
    start: (sandbox: databases.Sandbox, id: string) => Promise<Started>,
  ): Promise<Started> {
    const { products, install } = choices[choice];
    for (const product of products) {
      // The package includes pg, and `startMysql` checks for its own driver.
      const installation = await databases
        .findInstallation({ ...product, client: undefined }, databases.buildServerPath(product))
        .catch((error: unknown) => {
          if (!isUserError(error)) throw error;
        });
      if (!installation) continue;
      const sandbox = new databases.Sandbox(installation, new AbortController().signal);
      this.#sandboxes.push(sandbox);
      const server = await start(sandbox, product.id).catch((cause: Error) => {
        throw new NoVerdict(`${product.title} didn't start: ${cause.message}`, { cause });
      });
      this.running.push(server);
      this.titles.push(`${product.title} ${installation.version}`);
      return server;
    }
    const { title, server } = products[0]!;
    throw new NoVerdict(
      `${title} isn't installed. Put ${server!.programs.join(" and ")} on the PATH. On Debian or Ubuntu, run: ` +
        `sudo apt-get install --no-install-recommends ${install}\n` +
        "The package starts a service that the probe doesn't need, so you can turn it off." +
        (choice === "postgres" ? "\nFor another database, add --database." : ""),
    );
  }

  async close(): Promise<void> {
    await Promise.all(this.#sandboxes.map((sandbox) => sandbox.close()));
  }
}
