import type { Code } from "mdast";

const attributePattern = /(?<name>[\w-]+)(?:=(?:"(?<quoted>[^"]*)"|(?<plain>\S+)))?/gu;

/** Parses the text after a code block's language, such as `file=a.yaml illustration`. A bare word has no value. */
export const parseFenceAttributes = ({ meta }: Pick<Code, "meta">): ReadonlyMap<string, string | undefined> =>
  new Map(
    [...(meta ?? "").matchAll(attributePattern)].map(({ groups = {} }) => [
      groups["name"]!,
      groups["quoted"] ?? groups["plain"],
    ]),
  );
