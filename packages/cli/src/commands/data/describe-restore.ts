import { pluralize } from "@fieldbook/kernel/internal";
import type { RestoreReport } from "@fieldbook/server";

type Report = Omit<RestoreReport, "counts" | "isPurged">;

const formatTime = (time: number): string => `${new Date(time).toISOString().slice(0, 16).replace("T", " at ")} UTC`;

function describeJournal({ journalTime, earlierFilesTime }: Report): string {
  if (journalTime !== undefined) {
    return `The journal was last updated on ${formatTime(journalTime)}. Repeat any erasures, blocks, demotions, and password changes since then.`;
  }
  if (earlierFilesTime !== undefined) {
    return `The journal is an earlier release's erasures.txt and blocked.txt, last modified on ${formatTime(earlierFilesTime)}. Repeat any erasures and blocks since then, and any demotions and password changes since the backup.`;
  }
  return "There's no journal for this backup. Repeat any erasures, blocks, demotions, and password changes since it was taken.";
}

function describeErasures({ erasures: { people, threads, posts } }: Report): readonly string[] {
  const counts = [pluralize(people, "person", "people"), pluralize(threads, "thread"), pluralize(posts, "post")];
  const erased = counts.filter((count) => !count.startsWith("0 "));
  return erased.length === 0 ? [] : [`Reapplied deletions made since the backup: ${erased.join(", ")}.`];
}

/** Returns a line about the items, or no line if there are none. */
const describeAny = (items: readonly string[], describe: (list: string) => string): readonly string[] =>
  items.length === 0 ? [] : [describe(items.join(", "))];

function describeUsers({ users, unmatchedBlocks }: Report): readonly string[] {
  const listUsers = (change: "isBlocked" | "lostPassword" | "lostLink" | "lostAddress"): readonly string[] =>
    users.filter((user) => user[change]).map(({ email }) => email);
  const demotions = users.flatMap(({ email, demotedTo }) =>
    demotedTo === undefined ? [] : `${email} to ${demotedTo}`,
  );
  return [
    ...describeAny(listUsers("isBlocked"), (list) => `Reapplied blocks made since the backup: ${list}.`),
    ...describeAny(demotions, (list) => `Reapplied demotions made since the backup: ${list}.`),
    ...describeAny(
      listUsers("lostPassword"),
      (list) =>
        `Removed passwords that have changed since the backup: ${list}. Each user needs a reset link, from an owner at /people/, or from the sign-in page if email is set up.`,
    ),
    ...describeAny(
      listUsers("lostLink"),
      (list) =>
        `Removed SSO links that were removed or replaced since the backup: ${list}. An owner can approve single sign-on for them again at /people/.`,
    ),
    ...describeAny(
      listUsers("lostAddress"),
      (list) =>
        `Disabled email addresses that have changed since the backup. Those users now sign in as ${list}, until an owner enters their current address at /people/.`,
    ),
    ...describeAny(
      unmatchedBlocks,
      (list) =>
        `Couldn't block these users from blocked.txt, who have no account in this backup and no saved SSO identity: ${list}. If they can use single sign-on, remove their access at your provider.`,
    ),
  ];
}

function describeOwners({ owners, users, erasures }: Report): readonly string[] {
  if (users.length + erasures.people === 0) return [];
  if (owners.length === 0) return ["No owner is left. To appoint one, run: fieldbook data owner-link --email ADDRESS"];
  const lockedOut = users.find(
    ({ email, lostPassword, lostLink }) => owners.includes(email) && (lostPassword || lostLink),
  );
  const recovery = lockedOut && ` If no owner can sign in, run: fieldbook data owner-link --email ${lockedOut.email}`;
  return [`Owners: ${owners.join(", ")}.${recovery ?? ""}`];
}

/** Returns a line for each thing that a restore changed, with what the operator has to do about it. */
export function describeRestore(report: Report): readonly string[] {
  const { users, revokedTokens, clearedConsents, endedShares } = report;
  const revocation = `Revoked all sessions, all unused links, and ${pluralize(revokedTokens, "API token")}. Scripts and feed readers need new tokens from /account/.`;
  const consents = `Cleared consent to save numbers for ${pluralize(clearedConsents, "user")}, who may have withdrawn it since the backup. Their saved numbers were restored, unless the journal says that they deleted them. Ask them to choose again at /account/.`;
  const shares =
    "Ended all sharing of track progress, because learners may have stopped since the backup. Their progress was restored. Ask them to share again on each track's page.";
  return [
    describeJournal(report),
    ...describeErasures(report),
    ...describeUsers(report),
    ...(users.length > 0 ? [revocation] : []),
    ...(clearedConsents > 0 ? [consents] : []),
    ...(endedShares > 0 ? [shares] : []),
    ...describeOwners(report),
  ];
}
