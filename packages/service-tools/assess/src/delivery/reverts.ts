import type { History } from "./history.ts";
import { repairWindow } from "./repair-window.ts";
import type { Timeline } from "./timeline.ts";

/** Whether a commit definitely belongs to the service being measured. */
export type CommitFilter = (commit: number) => boolean;

/** Whether a commit's full message is worth reading to see if it's a revert. */
export const mayBeRevert = (subject: string): boolean =>
  /revert|back(?:ed)? ?out|roll(?:ed)? ?back|\bundo\b/i.test(subject);

/** Matches `Revert "…"`, `revert(cart): …`, `[revert] …`, and `SHOP-12: Revert …`. */
const revertSubject =
  /^(?:[\w./()-]+!?: |\[[^\]]*\] |[A-Z]+-\d+ )?\[?(?:partial(?:ly)? )?(?:revert(?:s|ed)?\b|backed out\b)/i;

/** Removes the pull request number that GitHub and GitLab append: "Faster search (#123)". */
const withoutNumber = (subject: string): string => subject.replace(/(?: \([#!]\d+\))+$/, "");

/** Returns the subject that a revert quotes, in Git's format or that of Conventional Commits. */
function parseRevertedSubject(subject: string): string | undefined {
  const plain = withoutNumber(subject);
  const quoted = /revert:? "(.*)"$/i.exec(plain)?.[1] ?? /^revert(?:\([^)]*\))?!?: (.*)$/i.exec(plain)?.[1];
  return quoted === undefined ? undefined : withoutNumber(quoted);
}

/** The ways a commit message identifies what it reverts. */
interface RevertTarget {
  readonly hashes: readonly string[];
  readonly subject: string | undefined;
  readonly pullRequests: readonly string[];
}

function parseRevertTarget(subject: string, body: string): RevertTarget | undefined {
  const matches = (text: string, pattern: RegExp): readonly string[] =>
    [...text.matchAll(pattern)].map((match) => match[1]!);
  const gitHashes = matches(body, /\breverts\s+commit\s+([0-9a-f]{7,64})\b/gi);
  if (gitHashes.length === 0 && !revertSubject.test(subject)) return undefined;
  // Other hashes in the body may be the fix or the merge parent, so only these lines count.
  const lines = [withoutNumber(subject), ...matches(body, /^((?:refs|reverts?|this reverts)\b.*)$/gim)].join("\n");
  return {
    hashes: gitHashes.length > 0 ? gitHashes : matches(lines, /\b([0-9a-f]{7,64})\b/gi),
    subject: parseRevertedSubject(subject),
    pullRequests: matches(lines, /\breverts?:? (?:PR |pull request |merge request )?[\w./-]*[#!](\d+)/gi),
  };
}

const parsePullRequestNumber = (subject: string): string | undefined =>
  /^Merge pull request #(\d+)|\([#!](\d+)\)$/.exec(subject)?.slice(1).find(Boolean);

/** Returns the commits that each revert undoes. An empty list means they couldn't be found. */
function findRevertedCommits(history: History, { shippedBy }: Timeline): ReadonlyMap<number, readonly number[]> {
  const { subjects, bodies, indexByHash } = history;
  const targets = subjects.flatMap((subject, commit) => {
    const target = mayBeRevert(subject) ? parseRevertTarget(subject, bodies?.get(commit) ?? "") : undefined;
    return target === undefined ? [] : [{ commit, ...target }];
  });
  if (targets.length === 0) return new Map();
  // Index only the keys that reverts refer to, because a history can have a million commits.
  const index = new Map<string, number[]>(
    targets.flatMap(({ hashes, subject, pullRequests }) =>
      [
        ...hashes.map((hash) => `hash ${hash.slice(0, 7).toLowerCase()}`),
        ...pullRequests.map((number) => `request ${number}`),
        ...(subject === undefined ? [] : [`subject ${subject}`]),
      ].map((key): [string, number[]] => [key, []]),
    ),
  );
  for (const [hash, commit] of indexByHash) {
    const subject = subjects[commit]!;
    index.get(`hash ${hash.slice(0, 7)}`)?.push(commit);
    index.get(`subject ${withoutNumber(subject)}`)?.push(commit);
    index.get(`request ${parsePullRequestNumber(subject) ?? ""}`)?.push(commit);
  }
  return new Map(
    targets.map(({ commit, hashes, subject, pullRequests }) => {
      const isEarlier = (other: number): boolean =>
        shippedBy[other] !== -1 &&
        (shippedBy[other]! < shippedBy[commit]! || (shippedBy[other] === shippedBy[commit] && other > commit));
      // If several commits match, such as a change and its cherry-pick, use the last one deployed.
      const findLatest = (key: string): readonly number[] =>
        (index.get(key) ?? [])
          .filter(isEarlier)
          .toSorted((a, b) => shippedBy[b]! - shippedBy[a]! || a - b)
          .slice(0, 1);
      const candidates = [
        hashes.flatMap((hash) => findLatest(`hash ${hash.slice(0, 7).toLowerCase()}`)),
        subject === undefined ? [] : findLatest(`subject ${subject}`),
        pullRequests.flatMap((number) => findLatest(`request ${number}`)),
      ];
      return [commit, candidates.find((commits) => commits.length > 0) ?? []];
    }),
  );
}

export interface Reverts {
  /** For each deployment, the earlier deployments whose changes it reverts. Both are indexes into the timeline. */
  readonly reverted: ReadonlyMap<number, ReadonlySet<number>>;
  /** Deployed reverts whose target couldn't be found. */
  readonly unmatched: readonly number[];
}

export function findReverts(history: History, timeline: Timeline, belongsToService: CommitFilter): Reverts {
  const { deployments, shippedBy } = timeline;
  const targets = findRevertedCommits(history, timeline);
  const copies = Map.groupBy(targets.keys(), (commit) => withoutNumber(history.subjects[commit]!));
  // A release branch often has the same revert as main, in which case the second copy repairs nothing.
  const wasAlreadyReverted = (change: number, revert: number): boolean =>
    copies.get(withoutNumber(history.subjects[revert]!))!.some((other) => {
      const isBetween = shippedBy[other]! >= shippedBy[change]! && shippedBy[other]! < shippedBy[revert]!;
      return isBetween && history.authoredAt[other]! >= history.authoredAt[change]!;
    });
  const first = deployments.findIndex(({ isKnown }) => isKnown);
  const reverted = new Map<number, Set<number>>();
  const unmatched: number[] = [];
  for (const [revert, changes] of targets) {
    const repair = shippedBy[revert]!;
    if (repair <= first || !belongsToService(revert)) continue;
    if (changes.length === 0) unmatched.push(revert);
    for (const change of changes) {
      const broken = shippedBy[change]!;
      // The first deployment also contains everything that went live before the records start.
      if (broken === first || broken === repair || wasAlreadyReverted(change, revert)) continue;
      if (broken === repair - 1 || deployments[repair]!.at - deployments[broken]!.at <= repairWindow) {
        reverted.set(repair, (reverted.get(repair) ?? new Set()).add(broken));
      }
    }
  }
  return { reverted, unmatched };
}
