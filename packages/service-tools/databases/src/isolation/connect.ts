import { UserError } from "@fieldbook/kernel";
import { getErrorMessage } from "../recorder.ts";
import { describeTarget } from "../target.ts";
import type { Target } from "../target.ts";
import type { Connection, Driver } from "./sql.ts";
import { sessionCount } from "./test-table.ts";

const firstQueryTimeoutSeconds = 30;
/** The test's sessions, and the monitor. */
const requirement = `The tests need ${sessionCount + 1} connections at once.`;

export const querySessionId = async (driver: Driver, connection: Connection): Promise<number> =>
  Number((await connection.query(driver.sessionIdQuery))[0]?.["id"]);

/**
 * Connects, and waits until there's a server session. A full pooler accepts the login and then queues the first query.
 *
 * @throws UserError if it can't connect.
 */
export async function openSession(driver: Driver, target: Target): Promise<Connection & { readonly id: number }> {
  let connection: Connection | undefined;
  let timer: NodeJS.Timeout | undefined;
  try {
    connection = await driver.connect(target);
    const timeout = new Promise<never>((_, reject) => {
      const message = `The first query got no response in ${firstQueryTimeoutSeconds} s, so a connection pool may be full. ${requirement}`;
      timer = setTimeout(() => reject(new Error(message)), firstQueryTimeoutSeconds * 1000);
    });
    return { ...connection, id: await Promise.race([querySessionId(driver, connection), timeout]) };
  } catch (error) {
    await connection?.close();
    const fix = driver.isConnectionLimit?.(error)
      ? `. That's a connection limit. ${requirement} Raise the limit, or close other connections.`
      : "";
    throw new UserError(`Can't connect to ${describeTarget(target)}: ${getErrorMessage(error)}${fix}`);
  } finally {
    clearTimeout(timer);
  }
}
