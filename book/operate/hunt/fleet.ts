/** What the on-call engineer knows about the system. Nothing here depends on an incident. */

/** One value of one field, such as firmware 7.2. */
export interface Match {
  readonly field: string;
  readonly value: string;
}

/** A value that can be rolled out, and rolled back. */
export interface Change extends Match {
  readonly name: string;
  /** The service that acts on the field. */
  readonly service: string;
  readonly before: readonly string[];
}

/** The changes that ship at 9:05, as the change log lists them. */
export const changes: readonly Change[] = [
  { field: "firmware", value: "7.2", before: ["6.9", "7.0", "7.1"], name: "New firmware", service: "stats" },
  { field: "template", value: "v5", before: ["v2", "v3", "v4"], name: "New template", service: "config" },
  { field: "cert", value: "ca-3", before: ["ca-1", "ca-2"], name: "New certificates", service: "auth" },
  { field: "roaming", value: "fast", before: ["off", "basic"], name: "New roaming mode", service: "config" },
];

/** Each service's feature flag. Neither the change log nor the events have it until the reader adds the field. */
export const flags: readonly Change[] = [
  { field: "cipher", value: "chacha", before: ["aes"], name: "Feature flag", service: "auth" },
  { field: "renderer", value: "next", before: ["classic"], name: "Feature flag", service: "config" },
  { field: "codec", value: "zstd", before: ["gzip"], name: "Feature flag", service: "stats" },
];

export const traits: Readonly<Record<string, readonly string[]>> = {
  model: ["AP-12", "AP-34", "AP-45", "AP-63"],
  uplink: ["fiber", "cable", "mesh", "dsl"],
  site: ["office", "school", "hotel", "clinic"],
};

/** The fields that every event starts with. */
export const recordedFields: readonly string[] = [
  "gateway",
  "model",
  "firmware",
  "template",
  "cert",
  "roaming",
  "site",
  "uplink",
  "customer",
  "device",
];

export const customers: readonly string[] = Array.from({ length: 60 }, (_, index) => `c-${101 + index}`);
export const devicesPerCustomer = 20;

/** The services whose servers can be drained. There's only one database. */
const drainableServices: readonly string[] = ["gateway", "auth", "config", "stats"];
export const serversPerService = 4;
export const servers: readonly string[] = drainableServices.flatMap((service) =>
  Array.from({ length: serversPerService }, (_, index) => `${service}-${index + 1}`),
);

/** Times in seconds since 9:00. */
export const changedAt = 300;
export const pagedAt = 900;
export const secondsPerResponse = 180;

export const maxResponses = 6;

/** Something that the on-call engineer does. The target is a field, a server, or a customer. */
export interface Response {
  readonly kind: "roll-back" | "drain" | "block" | "record";
  readonly target: string;
}

/** Lists the flags that the responses have added to the events. */
export const listRecordedFlags = (responses: readonly Response[]): readonly Change[] =>
  flags.filter(({ field }) => responses.some(({ kind, target }) => kind === "record" && target === field));

/** Reports whether a response is possible after the earlier ones. A service always keeps one server. */
export function canRespond({ kind, target }: Response, earlier: readonly Response[]): boolean {
  const done = earlier.filter((response) => response.kind === kind).map((response) => response.target);
  if (earlier.length >= maxResponses || done.includes(target)) return false;
  if (kind === "block") return customers.includes(target);
  if (kind === "record") return flags.some(({ field }) => field === target);
  if (kind === "roll-back") return [...changes, ...listRecordedFlags(earlier)].some(({ field }) => field === target);
  const drained = done.filter((server) => server.split("-")[0] === target.split("-")[0]);
  return servers.includes(target) && drained.length < serversPerService - 1;
}
