import type { ServiceGraph } from "../graph/declaration.ts";
import { listOf, orEmpty, orKeyword, recordOf } from "./collections.ts";
import { object, optional, required } from "./fields.ts";
import { duration, text } from "./quantities.ts";
import { incident } from "./read-incident.ts";
import { service } from "./read-service.ts";
import { source } from "./read-source.ts";
import { credential, rollout, zone, zoneLink } from "./read-environment.ts";

/** The reader for a whole graph file. */
export const graph = object<ServiceGraph>({
  name: "a service graph",
  check({ warmUp, duration: length }, _path, context) {
    if (typeof warmUp !== "number" || warmUp < length) return;
    context.rejectAt("warmUp", "The warm-up is as long as the run.", "Shorten it, or lengthen `duration`.");
  },
  fields: {
    name: required(text(100), "The name of the graph."),
    summary: optional(text(1_000), "One or two sentences on what's modeled and what's left out.", "none"),
    duration: required(duration(1), "Simulated time."),
    warmUp: optional(
      orKeyword("mser-5", duration()),
      "Time at the start to exclude from the results. With mser-5, it's detected automatically.",
      "no warm-up",
    ),
    sources: required(recordOf("sources", source), "Sources of external requests, by name."),
    services: required(recordOf("services", service), "Services, by name."),
    zones: optional(recordOf("zones", orEmpty(zone, {}), 0), "Failure domains, by name.", "no zones"),
    links: optional(listOf(zoneLink, 0), "Network latency between zones.", "each call's `network`"),
    credentials: optional(recordOf("credentials", credential, 0), "Certificates and tokens, by name.", "none"),
    incidents: optional(listOf(incident, 0), "Incidents during the run.", "none"),
    rollouts: optional(listOf(rollout, 0), "Deploys and config changes.", "none"),
  },
});
