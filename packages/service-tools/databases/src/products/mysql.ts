import { launchMariadb, launchMysql } from "../drivers/mysql-servers.ts";
import { mysqlDriver as driver } from "../drivers/mysql.ts";
import { openDatabase } from "../isolation/open-database.ts";
import type { Product } from "../product.ts";
import type { Sandbox } from "../sandbox.ts";

async function start(sandbox: Sandbox, launch: typeof launchMysql) {
  const { server, target } = await launch(sandbox);
  await (await sandbox.whenReady(server, () => driver.connect(target))).close();
  return openDatabase(sandbox, driver, target);
}

export const mysql: Product = {
  id: "mysql",
  title: "MySQL",
  server: {
    programs: ["mysqld"],
    version: /Ver ([\d.]+)(?![\d.]|.*MariaDB)/,
    install: "mysql-server from conda-forge",
  },
  client: "mysql2",
  driver,
  isolation: (sandbox) => start(sandbox, launchMysql),
};

export const mariadb: Product = {
  id: "mariadb",
  title: "MariaDB",
  server: {
    programs: ["mariadbd", "mariadb-install-db"],
    version: /Ver ([\d.]+)-MariaDB/,
    install: "mariadb-server-core and mariadb-client-core from Debian, and add /usr/sbin to the PATH",
  },
  client: "mysql2",
  driver,
  isolation: (sandbox) => start(sandbox, launchMariadb),
};
