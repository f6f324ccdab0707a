import { expect, it } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import { renderEmbeddedClaim, renderEvidence } from "./standalone-claim.ts";

const id = "two-servers-both-lead";

it.each([
  ["holds", true],
  ["not run again", false],
] as const)("only confirms an edition's numbers if their evidence is current: %s", (standing, isConfirmed) => {
  const location = { path: "edition.yaml", line: 1 };
  const override = {
    edition: "Ours",
    target: "claim",
    id,
    action: "parameters",
    why: "",
    location,
    state: "fits",
  } as const;
  const result = {
    claim: book.claims.get(id)!,
    evidence: book.evidence.get(id)!,
    handbook: undefined,
    override,
    standing,
  };
  const edition = { ...book, here: new Map([[id, result]]) };
  for (const render of [renderEmbeddedClaim, renderEvidence])
    expect(render(id, edition).includes("not verified")).toBe(!isConfirmed);
});
