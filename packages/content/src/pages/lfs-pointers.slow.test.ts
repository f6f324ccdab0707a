import { expect, it } from "vitest";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";

useEdition();

const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${"0".repeat(64)}\nsize 12345\n`;

it("reports each published Git LFS pointer once, without a warning that would fail --strict", () => {
  writeEdition("company: Acme\nlogo: logo.svg\n", {
    "pages/a.md": "# A\n\n![One](map.png)\n\n![Again](map.png)\n\n[The plan](plan.pdf)\n",
    "pages/map.png": pointer,
    "pages/plan.pdf": pointer,
    "pages/unused.png": pointer,
    "logo.svg": pointer,
  });
  const { notices, warnings } = assemble();
  expect(notices?.toSorted()).toEqual([
    expect.stringMatching(/logo\.svg: This file is a Git LFS pointer/),
    expect.stringMatching(/pages\/map\.png: .* won't get the image\..* git lfs pull$/),
    expect.stringMatching(/pages\/plan\.pdf: .* won't get the attachment\./),
  ]);
  expect(warnings).toEqual([]);
});

it("accepts a file that LFS has downloaded, and one that only quotes a pointer", () => {
  writeEdition("", {
    ".gitattributes": "*.gif filter=lfs\n",
    "pages/a.md": "# A\n\n![One](map.gif)\n\n[Notes](notes.txt)\n",
    "pages/map.gif": "GIF89a",
    "pages/notes.txt": `A pointer looks like this:\n${pointer}`,
  });
  expect(assemble().notices).toEqual([]);
});
