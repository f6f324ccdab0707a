/** Tells a repository's tag series apart, such as an application's releases, its chart's, and its CI builds. */
import type { Period, Warning } from "@fieldbook/operate";
import { formatCount } from "@fieldbook/operate";
import { UserError } from "../../terminal.ts";
import type { Tag } from "./git.ts";
import { isRelease } from "./tag-rows.ts";

interface SeriesTag extends Tag {
  readonly prefix: string;
  readonly suffix: string;
  /** Empty for a build number, date, or hash. */
  readonly version: readonly number[];
  readonly series: string;
}

const dottedNumber = /^(.*?)(\d+(?:\.\d+)+)(.*)$/;
/** A hash or a number. It starts a word if possible, because a name such as "k8s" has a digit too. */
const otherNumbers = [/^(|.*?[^a-z\d])([a-f\d]{7,}\b|\d[\d_:TZ-]*\d|\d)(.*)$/i, /^(\D*)(\d*)(.*)$/];

function parseTag(tag: Tag): SeriesTag {
  const [, prefix = "", number = "", rest = ""] = [dottedNumber, ...otherNumbers]
    .map((pattern) => pattern.exec(tag.name))
    .find((match) => match !== null)!;
  // Hashes, pre-releases, and hotfixes belong to the version that they follow.
  const isQualifier = /^.(?:g?[a-f\d]{7,}\b|hot-?fix)/i.test(rest) || !isRelease(rest);
  const suffix = isQualifier ? "" : (/^(?:[-_/+@][a-z]{2,})+/i.exec(rest)?.[0] ?? "");
  const isVersion = number.includes(".") || /^v\d{1,2}$/i.test(prefix + number);
  const version = isVersion ? number.split(".").map(Number) : [];
  // A hash or a date before the version changes with every tag.
  const stem = prefix.replaceAll(/\b(?:[a-f\d]{7,}|\d+)\b/g, "*");
  // With no name to go by, only the form tells "1.2.0" from a build number.
  const form = isVersion && /^v?$/i.test(prefix) ? "version" : "other";
  return { ...tag, prefix: stem, suffix, version, series: `${stem} ${form} ${suffix}` };
}

const getProduct = ({ prefix, suffix }: SeriesTag): string => `${prefix.replace(/v$/i, "")}${suffix}`.toLowerCase();
const isPlainVersion = (tag: SeriesTag): boolean => tag.version.length > 0 && getProduct(tag) === "";

const findDate = ({ name }: Tag): number =>
  Number(/(?<!\d)(20\d\d)[-.]?([01]\d)[-.]?([0-3]\d)(?!\d)/.exec(name)?.slice(1).join(""));

/** Checks that a series starts after the last tag of another. */
const startsAfter = (tag: SeriesTag, other: SeriesTag, all: readonly SeriesTag[]): boolean =>
  all.findIndex(({ series }) => series === tag.series) > all.findLastIndex(({ series }) => series === other.series);

/** Checks for the very next version, such as 1.2.1, 1.3, or 2.0 after 1.2. */
function isNext(previous: SeriesTag, tag: SeriesTag, maySkipMinor = false): boolean {
  const index = tag.version.findIndex((part, position) => part !== (previous.version[position] ?? 0));
  if (index === -1 || previous.version.length === 0) return false;
  const step = tag.version[index]! - (previous.version[index] ?? 0);
  if (index > 0 && maySkipMinor) return step > 0;
  return step === 1 && tag.version.slice(index + 1).every((part) => part === 0);
}

/** Checks whether a tag has the one version that's missing from the series around it. */
function fillsGap(tag: SeriesTag, all: readonly SeriesTag[]): boolean {
  const [before, after] = [all[all.indexOf(tag) - 1], all[all.indexOf(tag) + 1]];
  if (before === undefined || after?.series !== before.series || tag.series === before.series) return false;
  return isNext(before, tag) && isNext(tag, after) && !isNext(before, after);
}

/** Checks for the same product's next release. Two products' numbers can line up by chance, so that isn't enough. */
function continues(previous: SeriesTag, tag: SeriesTag, all: readonly SeriesTag[]): boolean {
  const isSameProduct = getProduct(previous) === getProduct(tag);
  const isNameDropped = isPlainVersion(tag) && startsAfter(tag, previous, all);
  if (isNameDropped && findDate(tag) > findDate(previous)) return true;
  const isInserted = [previous, tag].some((item) => /^hot-?fix.?$/.test(getProduct(item)) || fillsGap(item, all));
  return (isSameProduct || isNameDropped || isInserted) && isNext(previous, tag, isSameProduct);
}

/** Returns the simplest `--tags` pattern that matches a tag's series and, if possible, no other. */
function findPattern({ prefix, suffix, series }: SeriesTag, all: readonly SeriesTag[]): string {
  const end = suffix === "" ? "" : `${suffix}*`;
  const patterns = ["*", "[0-9]*", "[0-9]*.*", "[0-9]*[0-9]"]
    .map((number) => `${prefix}${number}${end}`)
    // A lone "*" would also count pre-releases.
    .filter((pattern) => pattern !== "*");
  const isExact = (pattern: string): boolean => {
    const expression = new RegExp(`^${pattern.replaceAll(/[.+$(){}|]/g, "\\$&").replaceAll("*", ".*")}$`);
    return all.every((tag) => expression.test(tag.name) === (tag.series === series));
  };
  return patterns.find(isExact) ?? patterns[0]!;
}

const groupBySeries = (tags: readonly SeriesTag[]): SeriesTag[][] => [
  ...Map.groupBy(tags, ({ series }) => series).values(),
];
const countCommits = (tags: readonly Tag[]): number => new Set(tags.map(({ commit }) => commit)).size;

/** Returns the tags that mark one product's releases, or undefined if the user has to choose. */
function findReleases(tags: readonly SeriesTag[], all: readonly SeriesTag[]): readonly SeriesTag[] | undefined {
  const groups = groupBySeries(tags);
  const complete = groups.filter((group) => countCommits(group) === countCommits(tags));
  if (complete.length === groups.length) return tags;
  // A chart or module that's only ever versioned together with the repository adds no release.
  const plain = groups.filter(([tag]) => isPlainVersion(tag!));
  if (plain.length === 1 && complete.includes(plain[0]!) && tags.every(({ version }) => version.length > 0))
    return plain[0];
  const isSequence = tags.slice(1).every((tag, index) => {
    const previous = tags[index]!;
    const isAlias =
      previous.commit === tag.commit &&
      tag.version.length > 0 &&
      previous.version.join() === tag.version.join() &&
      getProduct(previous) === getProduct(tag);
    return previous.series === tag.series || isAlias || continues(previous, tag, all);
  });
  return isSequence ? tags : undefined;
}

function rejectChoice(candidates: readonly SeriesTag[], all: readonly SeriesTag[]): never {
  const groups = groupBySeries(candidates).toSorted((a, b) => b.length - a.length);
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
      "If they're all releases of one service, as after a rename, add --skip-unread to count them all.",
    ].join("\n"),
  );
}

interface SeriesChoice {
  readonly patterns: readonly string[];
  /** The names of other series' tags. Even outside the period, they'd change lead times. */
  readonly excluded: ReadonlySet<string>;
}

/**
 * Chooses the tags that stand in for deployments.
 *
 * @param releases Oldest first.
 * @throws UserError if the choice is open.
 */
export function chooseTagSeries(releases: readonly Tag[], { from, until }: Period, countsAll: boolean): SeriesChoice {
  const all = releases.map(parseTag);
  const listPatterns = (tags: readonly SeriesTag[]): string[] => [
    ...new Set(groupBySeries(tags).map(([tag]) => findPattern(tag!, all))),
  ];
  const inPeriod = all.filter(({ seconds }) => Number(seconds) * 1_000 >= from && Number(seconds) * 1_000 < until);
  if (countsAll || inPeriod.length === 0) return { patterns: listPatterns(all), excluded: new Set() };
  const chosen = findReleases(inPeriod, all) ?? rejectChoice(inPeriod, all);
  const series = new Set(chosen.map((tag) => tag.series));
  const others: SeriesTag[] = [];
  let previous: SeriesTag | undefined;
  for (const tag of all) {
    if (series.has(tag.series) || (previous !== undefined && continues(previous, tag, all))) previous = tag;
    else if (previous !== undefined) others.push(tag);
  }
  // A period in which only the chart was released says nothing about the application.
  const rivals = chosen.some(isPlainVersion)
    ? []
    : others.filter((tag) => isPlainVersion(tag) && !startsAfter(tag, chosen[0]!, all));
  if (rivals.length > 0) rejectChoice([...chosen, ...rivals], all);
  return { patterns: listPatterns(chosen), excluded: new Set(others.map(({ name }) => name)) };
}

/** Warns if several series count as one, because tags can't show whether a new name is a rename or another product. */
export function listPoolingWarnings(releases: readonly Tag[]): readonly Warning[] {
  const groups = groupBySeries(releases.map(parseTag));
  const commits = countCommits(releases);
  if (groups.every((group) => countCommits(group) === commits)) return [];
  const examples = groups.slice(-5).map((group) => group.at(-1)!.name);
  const says = `Tags from ${groups.length} series (such as ${examples.join(", ")}) are assumed to be releases of one service. If they aren't, choose a series with --tags.`;
  return [{ id: "pooled-tags", says }];
}
