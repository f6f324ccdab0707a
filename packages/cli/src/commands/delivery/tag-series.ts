/** Tells a repository's tag series apart, such as an application's releases, its chart's, and its CI builds. */
import type { Warning } from "@fieldbook/assess";
import { formatCount } from "@fieldbook/assess";
import { UserError } from "../../terminal.ts";
import type { Tag } from "./git.ts";
import { isRelease } from "./tag-rows.ts";

interface SeriesTag extends Tag {
  readonly prefix: string;
  readonly suffix: string;
  /** The same for all tags of a series. "v1.2", "1.2", and "v887" are three series. */
  readonly format: string;
}

const dottedNumber = /^(.*?)(\d+(?:\.\d+)+)(.*)$/;
/** A hash or a number. It starts a word if possible, because a name such as "k8s" has a digit too. */
const otherNumbers = [/^(|.*?[^a-z\d])([a-f\d]{7,}\b|\d[\d_:TZ-]*\d|\d)(.*)$/i, /^(\D*)(\d*)(.*)$/];

function parseTag(tag: Tag, hasBuildNumbers: boolean): SeriesTag {
  const [, prefix = "", number = "", rest = ""] = [dottedNumber, ...otherNumbers]
    .map((pattern) => pattern.exec(tag.name))
    .find((match) => match !== null)!;
  // Hashes, pre-releases, and hotfixes belong to the version that they follow.
  const isQualifier = /^.(?:g?[a-f\d]{7,}\b|hot-?fix)/i.test(rest) || !isRelease(rest);
  const suffix = isQualifier ? "" : (/^(?:[-_/+@][a-z]{2,})+/i.exec(rest)?.[0] ?? "");
  const isVersion = number.includes(".") || /^v\d+$/i.test(prefix + number);
  // A hash or a date before the version changes with every tag.
  const stem = prefix.replaceAll(/\b(?:[a-f\d]{7,}|\d+)\b/g, "*");
  const isUnnamed = /^v?$/i.test(stem) && suffix === "";
  // "v2" and "v2.1" are one format, unless tags such as "v887" show that whole numbers count builds.
  const isDottedFormat = number.includes(".") || (isVersion && !hasBuildNumbers);
  const format = `${stem} ${isUnnamed && isDottedFormat} ${suffix}`;
  return { ...tag, prefix: stem, suffix, format };
}

/** Groups tags by series, largest first. */
function groupBySeries(tags: readonly Tag[]): SeriesTag[][] {
  const hasBuildNumbers = tags.some(({ name }) => /^v\d{3,}(?![.\d])/i.test(name));
  const parsed = tags.map((tag) => parseTag(tag, hasBuildNumbers));
  return [...Map.groupBy(parsed, ({ format }) => format).values()].toSorted((a, b) => b.length - a.length);
}

const countCommits = (tags: readonly Tag[]): number => new Set(tags.map(({ commit }) => commit)).size;

/** If every series marks the same commits, it doesn't matter which one is deployed. */
function marksSameCommits(groups: readonly SeriesTag[][]): boolean {
  const count = countCommits(groups.flat());
  return groups.every((group) => countCommits(group) === count);
}

/** Returns the simplest `--tags` pattern that matches a tag's format and, if possible, no other. */
function findPattern({ prefix, suffix, format }: SeriesTag, all: readonly SeriesTag[]): string {
  const end = suffix === "" ? "" : `${suffix}*`;
  const patterns = ["*", "[0-9]*", "[0-9]*.*", "[0-9]*[0-9]"]
    .map((number) => `${prefix}${number}${end}`)
    // A lone "*" would also count pre-releases.
    .filter((pattern) => pattern !== "*");
  const isExact = (pattern: string): boolean => {
    const expression = new RegExp(`^${pattern.replaceAll(/[.+$(){}|]/g, "\\$&").replaceAll("*", ".*")}$`);
    return all.every((tag) => expression.test(tag.name) === (tag.format === format));
  };
  return patterns.find(isExact) ?? patterns[0]!;
}

/**
 * Returns the patterns of the tags that stand in for deployments.
 *
 * @throws UserError if there are several series, because tags can't show whether a name is a rename or another product.
 */
export function findTagPatterns(releases: readonly Tag[]): readonly string[] {
  const groups = groupBySeries(releases);
  const all = groups.flat();
  if (marksSameCommits(groups)) return [...new Set(groups.map(([tag]) => findPattern(tag!, all)))];
  const lines = groups
    .slice(0, 20)
    .map(
      (group) =>
        `  --tags "${findPattern(group[0]!, all)}": ${formatCount(group.length, "tag")}, such as ${group.at(-1)!.name}`,
    );
  throw new UserError(
    [
      `The result is unknown, because ${groups.length} tag series mark different commits. Choose the one that you deploy:`,
      ...lines,
      "If several are releases of one service, as after a rename, repeat --tags for each.",
    ].join("\n"),
  );
}

/** Warns if a pattern matches more than it may have been meant to, as "v*" does with `v1.2` and `vault-0.1`. */
export function listPoolingWarnings(releases: readonly Tag[], patterns: readonly string[] = []): readonly Warning[] {
  const groups = groupBySeries(releases);
  if (groups.length <= patterns.length || marksSameCommits(groups)) return [];
  const examples = groups.slice(0, 5).map((group) => group.at(-1)!.name);
  const message = `--tags matches ${groups.length} series (such as ${examples.join(", ")}), which all count as releases of one service.`;
  return [{ id: "pooled-tags", message }];
}
