import type { Property } from "../system/system.ts";
import { deviationWording } from "../shrink/former-wordings.ts";

export const protocolProperty = "as-the-protocol-says";

/**
 * Creates the property that a node handles every event as the correct node would. It applies to mutants that change the
 * node, and replaces per-step rules that would only restate the protocol.
 *
 * @param formerly IDs of the replaced rules, which saved counterexamples may refer to.
 */
export const asTheProtocolSays = (...formerly: readonly string[]): Property<unknown> => ({
  id: protocolProperty,
  formerly,
  kind: "step",
  description: "Every node follows the protocol.",
  formerWording: deviationWording,
  watch: () => (_node, _nodes, _time, _message, event) => event?.deviation,
});
