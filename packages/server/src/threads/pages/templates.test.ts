import { expect, it } from "vitest";
import { renderChapterLink } from "./templates.ts";

const titles = new Map([["operate/queues", "Queues"]]);

it.each([
  ["operate/queues", '<a href="/operate/queues/">Queues</a>'],
  ["operate/tail-latency", "“tail latency”, a chapter that no longer exists"],
  ["pages/runbooks/root-ca-deleted-01a2ca81-6aae-7000-a340-fc851216737d", "“root ca”, a page that no longer exists"],
])("names %s, and only links to it if it exists", (id, html) => {
  expect(renderChapterLink(id, titles).text).toBe(html);
});
