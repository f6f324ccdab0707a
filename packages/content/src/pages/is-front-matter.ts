import { isMap } from "yaml";
import type { Document } from "yaml";

/** Whether the YAML between a page's first two `---` lines is front matter. A page can also start with a horizontal rule. */
export const isFrontMatter = ({ contents }: Document): boolean => contents === null || isMap(contents);
