import { seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { ServiceGraph } from "../declaration.ts";
import type { GraphRun } from "../graph-run.ts";
import { makeGraph } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";

describe("a credential", () => {
  const token = { lifetime: seconds(20), renewAt: 0.5, retryAfter: seconds(1), issued: "together" } as const;
  const makeCredentialGraph = (overrides: Partial<ServiceGraph>, issuer?: string): ServiceGraph =>
    makeGraph(
      { concurrency: 20 },
      {
        calls: { credential: "token" },
        credentials: { token: issuer === undefined ? token : { ...token, issuer } },
        ...overrides,
      },
    );
  const listFailureTimes = (run: GraphRun): readonly number[] =>
    [...run.sources["users"]!.series.failures].flatMap((count, slice) =>
      count > 0 ? [(slice * run.slice) / 1e6] : [],
    );

  it("is renewed in time without failing any request", () => {
    expect(listFailureTimes(simulateGraph(makeCredentialGraph({}), 1))).toEqual([]);
  });

  it("survives an issuer outage only if it's shorter than the remaining lifetime", () => {
    const runIssuerOutage = (until: number): GraphRun =>
      simulateGraph(
        makeCredentialGraph({ incidents: [{ kind: "issuer-down", credential: "token", at: seconds(5), until }] }),
        1,
      );
    // Issued at 0, renewal due at 10 s, expired at 20 s.
    expect(listFailureTimes(runIssuerOutage(seconds(19)))).toEqual([]);
    const failing = listFailureTimes(runIssuerOutage(seconds(30)));
    expect(failing[0]).toBeCloseTo(20, 0);
    expect(failing.at(-1)).toBeLessThan(31.5);
    expect(failing.at(-1)).toBeGreaterThan(29);
  });

  it("is renewed by calling the issuer like any other service", () => {
    const services = { issuer: {} };
    const run = simulateGraph(
      makeCredentialGraph({ services: { ...makeGraph({}, { services }).services } }, "issuer"),
      1,
    );
    // Every 10 s: at 10, 20 … 90.
    expect(run.services["issuer"]!.totals.requests).toBe(9);
    const incidents = [{ kind: "down", service: "issuer", at: seconds(5), until: seconds(40) }] as const;
    const withoutIssuer = simulateGraph(
      makeCredentialGraph({ services: { ...makeGraph({}, { services }).services }, incidents }, "issuer"),
      1,
    );
    expect(withoutIssuer.sources["users"]!.totals.failures["credential-expired"]).toBeGreaterThan(800);
  });
});
