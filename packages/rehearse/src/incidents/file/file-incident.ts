import { listVariations } from "@fieldbook/content/incident-file";
import type { IncidentFile } from "@fieldbook/content/incident-file";
import type { FileIncident } from "../../contract/incident.ts";
import { createOwnIncident } from "./own/own-incident.ts";
import { createCheckoutIncident } from "./checkout-incident.ts";
import { createShopIncident } from "./shop-incident.ts";

function createVariation(file: IncidentFile): FileIncident {
  if (file.on === "ours") return createOwnIncident(file);
  return file.on === "checkout" ? createCheckoutIncident(file) : createShopIncident(file);
}

/** Turns a team's file into an incident. Nothing runs until it's started. */
export function createFileIncident(
  file: IncidentFile & { readonly on?: undefined },
): ReturnType<typeof createShopIncident>;
export function createFileIncident(file: IncidentFile): FileIncident;
export function createFileIncident(file: IncidentFile): FileIncident {
  const variations = listVariations(file).map(createVariation);
  if (variations.length === 1) return variations[0]!;
  return { ...variations[0]!, variations, complications: variations.flatMap(({ complications }) => complications) };
}
