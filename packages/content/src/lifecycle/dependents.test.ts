import { expect, it } from "vitest";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { listDependents } from "./dependents.ts";

useEdition();

it("lists the answers that cite a source, those that link to its section, and the page", () => {
  const cite = ':cite{key="herlihy-1990"}';
  const text = [
    "# A",
    "## Lesson",
    'It takes :number[5 ms]{source="herlihy-1990"}.',
    "## Other",
    "Text.",
    "## In production",
    "### Linked?",
    "[Why](#lesson)",
    "### Unrelated?",
    "[Why](#other)",
    "### Cited?",
    `- Text ${cite}. [Why](#lesson)`,
  ];
  writeEdition("", { "pages/a.md": text.join("\n\n") });
  expect([...listDependents(assemble().pages, new Map())]).toEqual([
    [
      "herlihy-1990",
      [
        { kind: "answer", title: "Cited?", url: "/pages/a/#cited" },
        { kind: "answer", title: "Linked?", url: "/pages/a/#linked" },
        { kind: "page", title: "A", url: "/pages/a/" },
      ],
    ],
  ]);
});
