/**
 * Who shares which track with whom. A lead sees a learner only while all of these hold: the published track names the
 * lead's address, that address is confirmed, the learner chose that very account, and neither is blocked.
 */
import type { LeadSharing, PublishedTrack, TrackSharing } from "@fieldbook/content/progress";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { selectConfirmedUsers } from "../accounts/confirmed-addresses.ts";
import type { Store } from "../data/store.ts";
import { toShareDatabase } from "./share-tables.ts";

/** Returns the accounts that lead a track, as IDs by address. */
async function findLeads(store: Store, { leads }: PublishedTrack): Promise<ReadonlyMap<string, string>> {
  if (leads.length === 0) return new Map();
  const users = await selectConfirmedUsers(getAccountDatabase(store)).where("user.email", "in", leads).execute();
  return new Map(users.filter(({ shutOut }) => !shutOut).map(({ email, id }) => [email, id]));
}

export const isLead = async (store: Store, track: PublishedTrack, userId: string): Promise<boolean> =>
  [...(await findLeads(store, track)).values()].includes(userId);

/** Whether a track names a user's address. That alone grants nothing. */
export async function isNamedAsLead(store: Store, { leads }: PublishedTrack, userId: string): Promise<boolean> {
  const user = getAccountDatabase(store).selectFrom("user").select("email").where("id", "=", userId);
  return leads.includes((await user.executeTakeFirst())?.email ?? "");
}

export interface Share {
  readonly trackId: string;
  /** Absent if the track isn't published anymore. */
  readonly track: PublishedTrack | undefined;
  readonly leadId: string;
  readonly email: string;
  /** Whether the lead sees nothing for now, because they don't lead the track. */
  readonly isPaused: boolean;
}

/** Lists everything that a user shares, including tracks that are gone, so that they can always stop. */
export async function listShares(
  store: Store,
  tracks: readonly PublishedTrack[],
  userId: string,
): Promise<readonly Share[]> {
  const rows = await toShareDatabase(store.db)
    .selectFrom("track_share")
    .innerJoin("user", "user.id", "track_share.lead_id")
    .select(["track as trackId", "lead_id as leadId", "email"])
    .where("user_id", "=", userId)
    .orderBy("track")
    .orderBy("email")
    .execute();
  const shares: Share[] = [];
  for (const row of rows) {
    const track = tracks.find(({ id }) => id === row.trackId);
    shares.push({ ...row, track, isPaused: track === undefined || !(await isLead(store, track, row.leadId)) });
  }
  return shares;
}

export async function readSharing(store: Store, track: PublishedTrack, userId: string): Promise<TrackSharing> {
  const leadIds = await findLeads(store, track);
  const shares = (await listShares(store, [track], userId)).filter(({ trackId }) => trackId === track.id);
  const isNamed = await isNamedAsLead(store, track, userId);
  const others = track.leads.flatMap((email): LeadSharing | [] => {
    const id = leadIds.get(email);
    if (id === userId || shares.some((share) => share.email === email)) return [];
    return id === undefined ? { email, state: "unavailable" } : { email, id, state: "private" };
  });
  const shared = shares.map(({ email, leadId, isPaused }): LeadSharing => ({
    email,
    id: leadId,
    state: isPaused ? "paused" : "shared",
  }));
  return { isNamedAsLead: isNamed, leads: [...shared, ...others].toSorted((a, b) => (a.email < b.email ? -1 : 1)) };
}

/** Shares a user's progress. It does nothing unless `leadId` is one of the track's leads. */
export async function startSharing(store: Store, track: PublishedTrack, userId: string, leadId: string): Promise<void> {
  if (leadId === userId || !(await isLead(store, track, leadId))) return;
  await toShareDatabase(store.db)
    .insertInto("track_share")
    .values({ user_id: userId, track: track.id, lead_id: leadId, given_at: store.now() })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

export async function stopSharing(store: Store, trackId: string, userId: string, leadId: string): Promise<void> {
  await toShareDatabase(store.db)
    .deleteFrom("track_share")
    .where("user_id", "=", userId)
    .where("track", "=", trackId)
    .where("lead_id", "=", leadId)
    .execute();
}
