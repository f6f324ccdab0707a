/** Lists the replaced answers and the drafts, one per line. They aren't warnings, so `--strict` allows them. */
export const formatNotices = ({
  drafts = [],
  notices = [],
}: Partial<Record<"drafts" | "notices", readonly string[]>> = {}): string =>
  [...notices, ...drafts.map((path) => `${path}: This page is a draft, so it isn't published.`)]
    .map((line) => `${line}\n`)
    .join("");
