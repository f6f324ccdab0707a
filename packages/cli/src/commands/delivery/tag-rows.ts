import type { Row } from "@fieldbook/assess";
import type { Account } from "@fieldbook/input";
import { Ledger, omitted, used } from "@fieldbook/input";
import { UserError } from "../../terminal.ts";
import type { Repository, Tag } from "./git.ts";
import { readTags } from "./git.ts";
import type { DeliveryOptions } from "./options.ts";

/** Excludes pre-releases, including Python's 1.0a20 and 1.0rc1. */
export const isRelease = (name: string): boolean =>
  !/\d\.\d+(?:a|b|rc)\d+$/i.test(name) &&
  !/(?:^|[^a-z])(?:alpha|beta|rc|pre|preview|dev|snapshot|nightly|canary|test|next)(?:[^a-z]|$)/i.test(name);

/** Detects a floating tag, such as a "v1" that follows the latest "v1.5.0". */
const isFloating = (tag: Tag, all: readonly Tag[]): boolean =>
  /\d$/.test(tag.name) &&
  all.some(({ name, seconds }) => name.startsWith(`${tag.name}.`) && Number(seconds) <= Number(tag.seconds));

interface TagRows {
  readonly rows: readonly Row[];
  readonly releases: readonly Tag[];
  readonly preReleases: readonly string[];
  readonly account: Account;
}

/** Converts a repository's release tags to deployment records. */
export function readTagRows(repository: Repository, options: DeliveryOptions): TagRows {
  const { tags: patterns } = options;
  const unmatched = patterns?.find((pattern) => readTags(repository, [pattern]).length === 0);
  if (unmatched !== undefined) rejectMissingTags(repository, `no tags matching "${unmatched}"`);
  const all = readTags(repository, patterns ?? ["*"]);
  const ledger = new Ledger("tag", all);
  const versions = ledger.keep(
    all,
    ({ name }) => patterns !== undefined || /\d/.test(name),
    omitted("with no version"),
  );
  const fixed = ledger.keep(versions, (tag) => !isFloating(tag, versions), omitted("floating"));
  // A word that the pattern spells out is part of the product's name, as in "next@*".
  const prefixes = ["", ...(patterns ?? []).map((pattern) => /^[^\d*?[]*/.exec(pattern)![0])];
  const isFinal = ({ name }: Tag): boolean =>
    prefixes.some((prefix) => name.startsWith(prefix) && isRelease(name.slice(prefix.length)));
  // If a project only has pre-releases, those are what it deploys.
  const keepsAll = options.preReleases === true || patterns?.includes("*") === true || !fixed.some(isFinal);
  const releases = ledger.keep(fixed, (tag) => keepsAll || isFinal(tag), omitted("pre-release"));
  // This has to come last, or a beta would hide the release that it was promoted to.
  const byCommit = Map.groupBy(releases, ({ commit }) => commit);
  const tags = ledger.keep(
    releases,
    (tag) => byCommit.get(tag.commit)![0] === tag,
    omitted("on an already released commit"),
  );
  if (tags.length > 0) {
    for (const tag of tags) ledger.record(tag, used("deployed"));
    const rows = tags.map(({ name, commit, seconds }, index) => ({
      location: { path: `tag ${name}`, line: index + 1 },
      fields: { id: name, tag: name, sha: commit, at: seconds },
    }));
    const preReleases = fixed.filter((tag) => !keepsAll && !isFinal(tag)).map(({ name }) => name);
    return { rows, releases, preReleases, account: ledger.close(({ name }) => name) };
  }
  return rejectMissingTags(repository, "no version tags");
}

function rejectMissingTags(repository: Repository, missing: string): never {
  throw new UserError(
    `${repository.dir} has ${missing}, so there are no deployment times. Use --deploys with a file that has a line for each deployment: {"at":"2026-12-03T14:05:00Z","commit":"3f2a91c"}`,
  );
}
