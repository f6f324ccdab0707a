import type { Row } from "@fieldbook/operate";
import type { Account } from "@fieldbook/schema/internal";
import { Ledger, omitted, used } from "@fieldbook/schema/internal";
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
export function readTagRows(repository: Repository, options: DeliveryOptions, excluded?: ReadonlySet<string>): TagRows {
  const { tags: pattern } = options;
  const all = readTags(repository, pattern ?? "*");
  const ledger = new Ledger("tag", all);
  const versions = ledger.keep(all, ({ name }) => pattern !== undefined || /\d/.test(name), omitted("with no version"));
  const fixed = ledger.keep(versions, (tag) => !isFloating(tag, versions), omitted("floating"));
  // A word that the pattern spells out is part of the product's name, as in "next@*".
  const prefix = /^[^\d*?[]*/.exec(pattern ?? "")![0];
  const isFinal = ({ name }: Tag): boolean => isRelease(name.startsWith(prefix) ? name.slice(prefix.length) : name);
  // If a project only has pre-releases, those are what it deploys.
  const keepsAll = options.preReleases === true || pattern === "*" || !fixed.some(isFinal);
  const finals = ledger.keep(fixed, (tag) => keepsAll || isFinal(tag), omitted("pre-release"));
  const releases = ledger.keep(finals, ({ name }) => excluded?.has(name) !== true, omitted("in another series"));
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
  const missing = pattern === undefined ? "no version tags" : `no tags matching "${pattern}"`;
  throw new UserError(
    `${repository.dir} has ${missing}, so there are no deployment times. Use --deploys with a file that has a line for each deployment: {"at":"2026-12-03T14:05:00Z","commit":"3f2a91c"}`,
  );
}
