// Runs a team's own fault against the shop, and grades the recovery with the general checks.
import type { IncidentFile } from "@fieldbook/content/internal/incident-file";
import { FileError } from "@fieldbook/kernel";
import { pluralize } from "@fieldbook/kernel/internal";
import { toPrintable } from "@fieldbook/kernel/printable";
import type { Check, FileIncident } from "../incident.ts";
import { quote } from "../sandbox/quote.ts";
import { checkService, restartEverything } from "../shop/checks.ts";
import { formatShopSettings, Shop } from "../shop/shop.ts";
import { addTraffic } from "../shop/traffic.ts";
import { withDataCopy } from "./copy-data.ts";
import { buildOrdersQuery, checkOrders, countDamagedOrders } from "./fault-orders.ts";
import type { Orders } from "./fault-orders.ts";
import { addSequences, allowNames, mentions } from "./may-change.ts";
import { describeFileIncident } from "./teaching.ts";

const options = { hosts: ["db1"], standbys: [], archives: false };

const settings = `${formatShopSettings(options)}\nexport PGHOST=db1`;

/** A fault may only fail some requests, so it takes this many in a row to show that service is back. */
const requestsInRow = 20;
/** The number of requests that may still succeed after the fault, as they use up the last IDs or disk space. */
const maxRequestsBeforeOutage = 100;
const faultTimeoutSeconds = 120;
const maxOutputChars = 2000;

type FaultyShop = Shop & {
  readonly ordersQuery: string;
  ordersAfterFault: Orders;
  mayChange: readonly string[];
};

function createFaultError({ path, faultLine }: IncidentFile, problem: string, hint: string, output = ""): FileError {
  const printed = output.slice(-maxOutputChars).replaceAll(/[^\n\t]+/gu, toPrintable);
  return new FileError(
    { path, line: faultLine },
    `${problem}, so there's no verdict.`,
    printed === "" ? hint : `${hint} It printed:\n${printed}`,
  );
}

/** Runs the fault, and returns its output. */
async function runFault(shop: Shop, file: IncidentFile): Promise<string> {
  // Without ON_ERROR_STOP, psql exits with 0 after an error in its input.
  const script = `${settings}
    psql() { command psql -v ON_ERROR_STOP=1 "$@"; }
    trap 'echo "This command failed: $BASH_COMMAND"' ERR
    set -e
    eval ${quote(file.fault)}`;
  const { ok, output, ended } = await shop.sandbox.run(script, faultTimeoutSeconds);
  if (ok) return output;
  if (ended !== "timed out") throw createFaultError(file, "The fault failed", "Fix the block.", output);
  const problem = `The fault was still running after ${faultTimeoutSeconds} seconds`;
  throw createFaultError(file, problem, "Add & to any command that has to keep running.", output);
}

/** Copies db1's data once, and returns its orders along with the result of calling `read` on the copy. */
async function inspectData<Result>(
  shop: FaultyShop,
  read: (host: string | undefined) => Promise<Result>,
): Promise<readonly [Orders, Result]> {
  // An order that's acknowledged during the copy may not be in it.
  const { acknowledged } = shop;
  return withDataCopy(shop, async (host) => {
    const result = await read(host);
    // This comes last, because it changes the copy's schema.
    const stored = host === undefined ? undefined : await shop.query(host, shop.ordersQuery, 60);
    return [{ acknowledged, stored }, result];
  });
}

/** Breaks the shop, records the damage that isn't the player's, and confirms that doing nothing would fail. */
async function breakShop(shop: FaultyShop, file: IncidentFile): Promise<void> {
  const baseline = await shop.recordHealthy();
  const output = await runFault(shop, file);
  if (!(await shop.client.failsWithin(maxRequestsBeforeOutage))) {
    const hint = "Break something that place_order needs. A request fails on an error, or after four seconds.";
    throw createFaultError(file, "No request failed after the fault", hint, output);
  }
  [shop.ordersAfterFault, shop.mayChange] = await inspectData(shop, async (host) => {
    await baseline.recordFileFault(host);
    return host === undefined ? file.mayChange : addSequences(shop, host, file.mayChange);
  });
  const subjects = baseline.listSubjects();
  const unknown = file.mayChange.find((name) => subjects?.some((subject) => mentions(subject, name)) === false);
  if (unknown !== undefined) {
    const hint = "Name a table, a column such as orders.id, a function, an index, a role, or a setting.";
    throw createFaultError(file, `may-change names ${unknown}, which doesn't exist`, hint);
  }
  if (!(await shop.client.failsWithin(requestsInRow))) {
    const hint = "Make it last until someone fixes it, and fail at least one request in five.";
    throw createFaultError(file, `The fault ended by itself, or let ${requestsInRow} requests in a row succeed`, hint);
  }
  baseline.recordAlert();
}

/** Waits for service first. Failures during a restart would make the longer check give up early. */
async function checkSteadyService(shop: Shop, name: string): Promise<Check> {
  const first = await checkService(shop, name);
  return first.ok === true ? checkService(shop, name, requestsInRow) : first;
}

async function checkRecovery(shop: Shop): Promise<readonly Check[]> {
  const service = await checkSteadyService(shop, "service");
  if (service.ok !== true) return [service];
  await restartEverything(shop);
  // app can't be rebooted, but this starts its enabled services, as a reboot would. They're allowed to fail.
  await shop.sandbox.run("timeout 30 systemctl default");
  return [service, await checkSteadyService(shop, "after a reboot")];
}

async function checkDamage(shop: FaultyShop): Promise<readonly Check[]> {
  const [orders, rules] = await inspectData(shop, (host) =>
    shop.baseline.check(host === undefined ? undefined : "db1", allowNames(shop.mayChange), host),
  );
  return [checkOrders(shop.ordersAfterFault, orders), ...rules];
}

function describeUnchecked({ ordersAfterFault, baseline }: FaultyShop): string | undefined {
  const orders = countDamagedOrders(ordersAfterFault);
  const damage = [...(orders === 0 ? [] : [pluralize(orders, "order")]), ...baseline.listFaultDamage()];
  if (damage.length === 0) return undefined;
  return `The grade didn't check whether you restored what the fault deleted or damaged: ${damage.join(", ")}.`;
}

export const createFileIncident = (file: IncidentFile): FileIncident<FaultyShop> => ({
  name: file.path,
  file,
  ...describeFileIncident(file),
  programs: ["postgres", "pgbouncer"],
  hosts: options.hosts,
  volumes: ["/var/lib"],
  user: "postgres",
  settings,

  async start(sandbox) {
    const shop = await Shop.open(sandbox, options);
    // The database's timeout would cancel a fault's own long query, and end the incident.
    await shop.sql("db1", "ALTER DATABASE shop RESET statement_timeout; ALTER ROLE app SET statement_timeout = '30s'");
    const ordersAfterFault = { acknowledged: [], stored: undefined };
    return Object.assign(shop, { ordersQuery: await buildOrdersQuery(shop), ordersAfterFault, mayChange: [] });
  },

  addTraffic,

  complications: [
    {
      name: "fault",
      reveal:
        file.whatHappened === ""
          ? `The file has no "What happened" section, so read its fault, on line ${file.faultLine}.`
          : file.whatHappened,
      async cause(shop) {
        await breakShop(shop, file);
        return {};
      },
    },
  ],

  checkRecovery,
  checkDamage,
  listChanges: (shop) => shop.baseline.harmlessChanges,
  describeUnchecked,
});
