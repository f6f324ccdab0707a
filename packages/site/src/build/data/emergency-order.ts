/** The handbook's emergencies by slug. Within each topic, we put first the ones that we think page people most often. */
export const commonEmergencies: readonly string[] = [
  "i-ve-been-paged-and-production-is-down-what-do-i-do-first",
  "a-release-is-failing-do-we-roll-back-or-fix-forward",
  "a-provider-or-dependency-is-down",
  "pods-won-t-start-or-nodes-aren-t-ready",
  "a-process-or-pod-keeps-running-out-of-memory-and-getting-oom-killed-what-do-i-do",
  "a-tls-certificate-expired-what-do-i-do-now",
  "dns-lookups-are-failing",
  "why-do-we-get-occasional-502s-and-what-should-the-keep-alive-idle-timeout-be",
  "when-everything-fails-at-once",
  "a-zone-or-region-is-down",

  "when-servers-are-saturated-or-idle-and-slow",
  "why-is-it-slow-for-only-some-users",
  "kafka-consumer-lag-or-a-queue-backlog-is-growing-what-do-i-do-now",
  "redis-is-out-of-memory-what-do-i-do-now",
  "when-critical-requests-are-being-rejected",
  "the-cause-is-fixed-but-we-re-still-down-what-now",
  "when-cache-misses-overload-the-database",

  "the-database-is-slow-or-at-100-cpu-what-do-i-do-now",
  "the-database-has-too-many-connections-what-do-i-do-now",
  "the-database-s-disk-is-full-what-do-i-do-now",
  "the-primary-database-is-down-should-i-fail-over",
  "when-a-migration-blocks-a-table",
  "why-am-i-getting-database-deadlocks-and-how-do-i-fix-them",
  "why-do-writes-fail-as-read-only-after-a-database-failover",

  "we-deleted-production-data-what-do-we-do-now",
  "why-was-a-message-or-job-processed-twice",
  "when-you-find-wrong-data",
  "restoring-to-a-point-in-time",
  "switching-to-a-restored-server",

  "a-cloud-access-key-leaked-what-do-i-do-now",
  "the-aws-or-cloud-bill-jumped-what-can-we-safely-cut",
  "we-re-under-a-ddos-attack-what-do-we-do-now",
  "an-employee-was-phished-or-their-account-was-taken-over-what-now",
  "we-ve-been-hacked-someone-has-broken-in-so-what-do-we-do-now",
  "responding-to-a-data-breach",
  "ransomware-is-encrypting-our-data-what-do-we-do-now",
];

/** The emergencies that `/answers/` collapses under "Less common," in display order. */
export const rareEmergencies: readonly string[] = [
  "when-logins-fail-or-devices-can-t-reconnect",
  "when-a-deployment-strands-workflows",
  "when-several-cells-fail",

  "why-are-we-running-out-of-ephemeral-ports-with-sockets-stuck-in-time-wait",
  "when-one-shard-is-overloaded",

  "when-a-schema-change-fails",
  "running-out-of-space",
  "recovering-from-permanent-quorum-loss",

  "when-a-controller-is-doing-damage",
  "when-two-sites-accept-writes",
  "when-a-clock-is-wrong",
  "if-two-workers-were-active-at-once",
  "when-deleted-data-comes-back",

  "a-key-was-stolen",
  "a-bad-release-a-stolen-key-or-a-compromised-build",
];
