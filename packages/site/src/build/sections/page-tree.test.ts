import type { PageEntry } from "@fieldbook/content";
import { expect, it } from "vitest";
import { renderNeighbors } from "./page-tree.ts";

it("lists the pages around one page, without going through its whole directory each time", () => {
  const pages = Array.from({ length: 500 }, (_, index) => ({ title: `P${index}`, page: `p${index}`, children: [] }));
  let reads = 0;
  const children = new Proxy<readonly PageEntry[]>(pages, {
    get(target, key) {
      reads += 1;
      return Reflect.get(target, key) as unknown;
    },
  });
  const group = { title: "Notes", children };
  const contents = [group, { title: "Archive", children: [{ title: "Old", children }] }];
  const lists = pages.map((page) => renderNeighbors(contents, [group, page]));
  expect(lists[300]!.match(/(?<=>P)\d+/g)!.map(Number)).toEqual(Array.from({ length: 20 }, (_, index) => 290 + index));
  expect(lists[300]).toMatch(/aria-current="page">P300<.*href="\/p0\/">Old</);
  expect(reads).toBeLessThan(20 * pages.length);
});
