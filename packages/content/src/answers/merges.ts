import type { MovedTarget } from "../parse/front-matter.ts";

export const toKey = ({ chapter, fragment }: MovedTarget): string => `${chapter}#${fragment}`;
