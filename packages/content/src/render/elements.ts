import type { Element, ElementContent, Properties, Text } from "hast";

export const element = (tagName: string, properties: Properties, children: ElementContent[]): Element => ({
  type: "element",
  tagName,
  properties,
  children,
});

export const text = (value: string): Text => ({ type: "text", value });

/** Returns the properties of a table's scrolling frame. A region would add a landmark named "Table" for every table. */
export const createTableFrame = (): Properties => ({
  className: ["table-frame"],
  tabIndex: 0,
  role: "group",
  ariaLabel: "Table",
});
