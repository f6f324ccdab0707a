import type { Root } from "hast";
import { expect, it } from "vitest";
import { Proofs } from "./proofs.ts";
import { element } from "./tree.ts";

it.each(["", "robust-claim-forms--"])("keeps a claim's full ID after the prefix %o", (prefix) => {
  const claim = element("div", { className: ["claim"], id: `${prefix}claim-two-claim-forms` }, []);
  const chapter: Root = { type: "root", children: [claim] };
  const proofs = new Proofs("", (id) => `#${id}`);
  proofs.extractFrom(chapter, "Forms", (id) => `#${id}`);
  expect(proofs.content).toMatchObject([{ tagName: "h2" }, { properties: { id: "proof-two-claim-forms" } }]);
});
