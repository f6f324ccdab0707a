import type { Network } from "../sandbox/network/network.ts";
import { formatAptCommand, listMissingPackages } from "../sandbox/programs.ts";
import { wrap } from "../text/wrap.ts";

const healing =
  "The provider's network has a fault that you can't repair, so work around it. Your fix has to hold now, and after the network heals, when whatever was cut off comes back as you left it.";

const possible =
  "The provider's network may have a fault. If so, you can't repair it, so work around it. Your fix has to hold now, and after the network heals, when whatever was cut off comes back as you left it. Lost hardware never comes back.";

const lost = "The provider has lost hardware, and won't bring it back. Work around it.";

/**
 * The part of the briefing that depends on what the fault did, so it comes once that has run. It doesn't say which
 * link or host has the fault. It's `undefined` if the fault didn't use `net`.
 *
 * @param hasVariations If so, the text is always the same, or it would tell them apart.
 */
export function formatNetworkBriefing(
  { faults, canHeal }: Pick<Network, "faults" | "canHeal">,
  hasVariations: boolean,
  width: number,
  missing = listMissingPackages(["ping", "nc", "dig", "tcpdump", "nft"]),
): string | undefined {
  if (faults.length === 0 && !hasVariations) return undefined;
  const tools = "Look with ping, nc, ss, dig, and tcpdump. If ssh can't reach a host, use cloud console or cloud stop.";
  const text = wrap(`${hasVariations ? possible : canHeal ? healing : lost} ${tools}`, width);
  if (missing.length === 0) return text;
  const advice = wrap("This machine lacks some network tools. You can add them from another terminal:", width);
  return `${text}\n\n${advice}\n  ${formatAptCommand(missing)}`;
}
