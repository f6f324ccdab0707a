/** Finds and starts database servers, without loading the checkers. */
export { launchMariadb, launchMysql } from "./drivers/mysql-servers.ts";
export { connectResp } from "./drivers/resp.ts";
export type { SendCommand } from "./drivers/resp.ts";
export { findInstallation } from "./installation.ts";
export { mariadb, mysql } from "./products/mysql.ts";
export { postgres } from "./products/postgres.ts";
export { redis, valkey } from "./products/redis.ts";
export { Sandbox } from "./sandbox.ts";
export { buildServerPath } from "./server-path.ts";
export { readSqlFiles } from "./schema/sql-files.ts";
