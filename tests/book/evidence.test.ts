import { claims } from "@fieldbook/book";
import { evidenceDir } from "@fieldbook/book/dir";
import { completeValues, controlProblem, isCurrent, isProved } from "@fieldbook/lab";
import type { Claim, ClaimSide, Parameter, ParameterValue } from "@fieldbook/lab";
import { listProvedClaims, experimentIdentities, findModules, readEvidence } from "@fieldbook/lab/node";
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";

// Checks that the stored evidence matches the code and hasn't been edited. `claims.nightly.test.ts` reruns the claims.

const getIdentity = experimentIdentities();

const minutes = 60_000;

const stored = claims.map((claim) => ({ claim, evidence: readEvidence(evidenceDir, claim.id) }));

it("has evidence from the current claim and engine for every claim", () => {
  const stale = stored
    .filter(({ claim, evidence }) => !evidence || !isCurrent(evidence, claim, getIdentity(claim.experiment.id)))
    .map(({ claim }) => claim.id);
  const names = [...stale.slice(0, 5), ...(stale.length > 5 ? ["…"] : [])].join(", ");
  expect(stale.length, `Stale or missing evidence: ${names}. Run: npm run verify -- --write --changed`).toBe(0);
});

it("has an opposite control for every claim, and no evidence that refutes one", () => {
  expect(
    claims.flatMap(({ id, ...claim }) => (controlProblem(claim.expect, claim.control.expect) ? [id] : [])),
  ).toEqual([]);
  expect(stored.flatMap(({ claim, evidence }) => (evidence && !isProved(evidence) ? [claim.id] : []))).toEqual([]);
});

const listExtremes = (spec: Parameter): readonly ParameterValue[] => {
  if (spec.kind === "choice") return spec.options.map(({ value }) => value);
  return spec.kind === "flag" ? [false, true] : [spec.min, spec.max];
};

/** Runs a side at the minimum and maximum of each parameter that it claims doesn't matter. */
function* runAtExtremes(claim: Claim, side: ClaimSide) {
  const { experiment } = claim;
  const baseValues = completeValues(claim, side);
  for (const name of side.whatever ?? []) {
    for (const extreme of listExtremes(experiment.parameters[name]!)) {
      const values = { ...baseValues, [name]: extreme };
      if (experiment.validate(values) === undefined) yield { name, extreme, ...experiment.run(values, 1) };
    }
  }
}

it("holds at the minimum and maximum of every parameter that a claim leaves open", { timeout: 5 * minutes }, () => {
  for (const claim of claims) {
    for (const side of [claim, claim.control]) {
      for (const { name, extreme, verdicts } of runAtExtremes(claim, side)) {
        const { property } = side.expect as { property: string };
        expect(verdicts[property]?.verdict, `${claim.id} with ${name} at ${extreme}`).toBe("holds");
      }
    }
  }
});

it("has unique claim IDs, and no evidence for deleted claims", () => {
  const ids = claims.map((claim) => claim.id);
  expect(new Set(ids).size).toBe(ids.length);
  const files = readdirSync(evidenceDir).filter((name) => !name.startsWith("_"));
  expect(files.toSorted()).toEqual(ids.map((id) => `${id}.json`).toSorted());
  expect(listProvedClaims(evidenceDir)).toEqual(ids.toSorted());
});

it("can find the source file of each experiment, which pages and evidence digests need", () => {
  const getModule = findModules();
  const missing = claims.flatMap(({ experiment: { id } }) => (getModule(id) === undefined ? [id] : []));
  expect(missing, 'Write `id: "…",` as the first line of the experiment').toEqual([]);
});
