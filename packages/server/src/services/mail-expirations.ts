import { msPerDay, formatDate } from "@fieldbook/assess";
import type { Kysely } from "kysely";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { mailLeaseMs } from "../mail/mail-server.ts";
import type { Mail } from "../mail/mail-server.ts";
import { maxMailAttempts, stopsRound, tryToSend } from "../mail/retry.ts";
import type { DeliveryOptions } from "../mail/retry.ts";
import { generateToken, upsertPerson } from "../threads/people.ts";
import { listExpirations, describeExpiration, formatExpirationTitle } from "./expirations.ts";
import type { Expiration } from "./expirations.ts";
import { listRecipients } from "./followers.ts";
import type { Recipient } from "./followers.ts";
import { getServiceUrl } from "./service-pages.ts";
import type { ServicesSnapshot } from "./service-directory.ts";
import type { ExpirationMailTable, ServiceTables } from "./service-tables.ts";
import { describeNextStep } from "./service-summary.ts";

/** Weekly is enough, because expirations are announced a month ahead, or ten days ahead for items valid for a month. */
const digestIntervalMs = 7 * msPerDay;
const initialBackoffMs = 60_000;
const maxDoublings = 10;
const keyRetentionMs = 365 * msPerDay;

const toServiceDatabase = (db: Kysely<Tables>): Kysely<ServiceTables> => db;

/** Emails each expiration once, in at most one digest per user per week. Only one process sends each digest. */
export async function mailExpirations(
  store: Store,
  snapshot: ServicesSnapshot,
  options: DeliveryOptions,
): Promise<void> {
  const expirations = listExpirations(snapshot);
  if (expirations.length === 0) return;
  for (const person of await listRecipients(store, snapshot.services)) {
    const relevant = expirations.filter(({ service }) => person.services.has(service));
    if (relevant.length === 0) continue;
    const row = await getOrCreateRow(store, person);
    const mailed = new Set(JSON.parse(row.told) as readonly string[]);
    if (row.active === 0 || row.next_at > store.now() || relevant.every(({ key }) => mailed.has(key))) continue;
    if (!(await lease(store, row))) continue;
    const result = await tryToSend(formatDigest(relevant, mailed, row.token, person.email, options.site), options);
    const isDone = result === "sent" || (result === "unacknowledged" && row.attempts + 1 >= maxMailAttempts);
    const backoffMs = initialBackoffMs * 2 ** Math.min(row.attempts, maxDoublings);
    await toServiceDatabase(store.db)
      .updateTable("ending_mail")
      .set(
        isDone
          ? {
              told: JSON.stringify(retainKeys(mailed, relevant, store.now())),
              next_at: store.now() + digestIntervalMs,
              attempts: 0,
            }
          : { next_at: store.now() + backoffMs },
      )
      .where("person_id", "=", person.id)
      .execute();
    if (stopsRound(result)) return;
  }
}

/**
 * Retains keys that are temporarily missing, for example because of an invalid line, so that they aren't emailed again.
 */
function retainKeys(mailed: ReadonlySet<string>, relevant: readonly Expiration[], now: number): readonly string[] {
  const oldest = formatDate(now - keyRetentionMs);
  const retained = [...mailed].filter((key) => key.slice(-oldest.length) >= oldest);
  return [...new Set([...retained, ...relevant.map(({ key }) => key)])];
}

async function getOrCreateRow(store: Store, person: Recipient): Promise<ExpirationMailTable> {
  return store.db.transaction().execute(async (transaction) => {
    await upsertPerson(transaction, person);
    const db = toServiceDatabase(transaction);
    await db
      .insertInto("ending_mail")
      .values({ person_id: person.id, token: generateToken(), active: 1, told: "[]", next_at: 0, attempts: 0 })
      .onConflict((conflict) => conflict.doNothing())
      .execute();
    return db.selectFrom("ending_mail").selectAll().where("person_id", "=", person.id).executeTakeFirstOrThrow();
  });
}

async function lease(store: Store, { person_id, next_at, attempts }: ExpirationMailTable): Promise<boolean> {
  const { numUpdatedRows } = await toServiceDatabase(store.db)
    .updateTable("ending_mail")
    .set({ next_at: store.now() + mailLeaseMs, attempts: attempts + 1 })
    .where("person_id", "=", person_id)
    .where("next_at", "=", next_at)
    .where("attempts", "=", attempts)
    .executeTakeFirst();
  return numUpdatedRows === 1n;
}

const toSingleLine = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

function formatDigest(
  relevant: readonly Expiration[],
  mailed: ReadonlySet<string>,
  token: string,
  to: string,
  site: string,
): Mail {
  const services = [...new Set(relevant.map(({ service }) => service))];
  const first = relevant.find(({ key }) => !mailed.has(key));
  const more = relevant.length === 1 ? "" : ` And ${relevant.length - 1} more.`;
  const blocks = services.map((service) => {
    const lines = relevant
      .filter((expiration) => expiration.service === service)
      .map(
        (expiration) =>
          `- ${toSingleLine(`${describeNextStep(expiration.finding)} ${describeExpiration(expiration)}`)}\n`,
      );
    return `${service}\n${lines.join("")}${site}${getServiceUrl(service)}?lens=manager\n`;
  });
  const unsubscribe = `${site}/services/unsubscribe?token=${token}`;
  return {
    to,
    key: JSON.stringify([relevant.map(({ key }) => key), [...mailed]]),
    subject: toSingleLine(`[Fieldbook] ${formatExpirationTitle(first!)}${more}`),
    text: `Expired or expiring soon:\n\n${blocks.join("\n")}\nYou get at most one of these emails per week, and only if something new is expiring.\n\n-- \nUnsubscribe from expiration emails: ${unsubscribe}\n`,
    unsubscribe,
  };
}

/** @returns Whether the token is valid. */
export async function unsubscribeFromExpirations(store: Store, token: string): Promise<boolean> {
  const { numUpdatedRows } = await toServiceDatabase(store.db)
    .updateTable("ending_mail")
    .set({ active: 0 })
    .where("token", "=", token)
    .executeTakeFirst();
  return numUpdatedRows > 0n;
}
