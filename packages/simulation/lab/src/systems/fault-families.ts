import { faultKinds } from "@fieldbook/engine";
import type { FaultFamily, FaultKind } from "@fieldbook/engine";

/** Fault families, keyed by their user-facing names. */
export const faultFamilies = {
  partitions: { family: "cut", label: "network partitions" },
  messages: { family: "weather", label: "message loss, delay, duplication, and reordering" },
  processes: { family: "process", label: "crashes, pauses, and slow nodes" },
  disks: { family: "disk", label: "disk faults" },
  clocks: { family: "clock", label: "clock faults" },
} as const satisfies Record<string, { readonly family: FaultFamily; readonly label: string }>;

/** Expands a family name or a single fault kind into a list of kinds. */
export const faultKindsOf = (name: string): readonly FaultKind[] =>
  Object.hasOwn(faultFamilies, name)
    ? faultKinds[faultFamilies[name as keyof typeof faultFamilies].family]
    : [name as FaultKind];
