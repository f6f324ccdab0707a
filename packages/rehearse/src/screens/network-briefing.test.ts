import { expect, it } from "vitest";
import { toFault } from "../sandbox/network/names.fixture.ts";
import { formatNetworkBriefing } from "./network-briefing.ts";

const faults = [toFault("partition db1")];

it("says nothing unless the fault used the network", () => {
  expect(formatNetworkBriefing({ faults: [], canHeal: false }, false, 80, ["tcpdump"])).toBeUndefined();
});

it("says whether the network will heal, without naming the host", () => {
  const [healing, lost] = [true, false].map((canHeal) => formatNetworkBriefing({ faults, canHeal }, false, 80, []));
  expect(healing).toMatch(/network\s+heals/u);
  expect(lost).toMatch(/won't\s+bring\s+it\s+back/u);
  expect(`${healing}${lost}`).not.toMatch(/db1|apt-get/u);
});

it("names the packages of any missing tools", () => {
  expect(formatNetworkBriefing({ faults, canHeal: true }, false, 80, ["tcpdump"])).toMatch(
    /apt-get install .* tcpdump$/u,
  );
});

it("doesn't tell a file's variations apart", () => {
  const networks = [{ faults: [], canHeal: false }, ...[true, false].map((canHeal) => ({ faults, canHeal }))];
  const [first, ...others] = networks.map((network) => formatNetworkBriefing(network, true, 80, []));
  expect(first).toContain("may have a fault");
  expect(others).toEqual([first, first]);
});
