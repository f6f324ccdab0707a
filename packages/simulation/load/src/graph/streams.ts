/** The graph simulator's random streams. Each comment lists the keys within the stream. */
export const graphStreams = {
  /** (source or surge; k-th candidate) */
  arrivals: 100,
  thinning: 101,
  /** (source; k-th request) */
  tenant: 102,
  priority: 103,
  item: 104,
  think: 105,
  shed: 106,
  /** (source; k-th arrival) */
  client: 107,
  clientThinning: 108,
  /** (source and field name; client) */
  field: 109,
  /** (service × 64 + step; attempt) */
  work: 110,
  /** (service; attempt) */
  error: 111,
  /** (site; attempt) */
  share: 112,
  /** (service; attempt) */
  shedAttempt: 113,
  /** (the step's first site; route key) */
  oneOf: 114,
  /** (site; attempt) */
  networkOut: 120,
  networkBack: 121,
  balance: 122,
  backoff: 123,
  throttle: 124,
  hit: 125,
  earlyExpiry: 126,
  /** (site; client) */
  balanceOffset: 127,
  /** (service; instance and virtual node) */
  ring: 130,
  /** (service; tenant and choice) */
  shard: 131,
  /** (service × 100,000 + instance; k-th failure) */
  timeToFailure: 140,
  timeToRepair: 141,
  /** (site; client and k-th renewal) */
  credential: 142,
  /** (site; entry) */
  initialTtl: 143,
  /** (incident; attempt) */
  incident: 150,
  incidentBack: 151,
  /** (link; attempt) */
  linkOut: 152,
  linkBack: 153,
  /** (incident; client) */
  fieldOverride: 154,
} as const;
