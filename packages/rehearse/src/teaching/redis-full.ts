import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "medium",
  summary: "Redis is out of memory, and holds a job queue beside its cache",
  alert: "Checkout is failing, because Redis is rejecting writes.",
  notes: `You're on app. Redis runs on cache, which has 64 MB for it, and its config is /etc/redis/redis.conf. Keys that start
with page: are a cache. Sessions, page view counts, and the list of jobs exist nowhere else. The jobs' worker is down
for maintenance until morning. Try: redis-cli -h cache`,
  runbook: "robust/caching#redis-is-out-of-memory-what-do-i-do-now",
  preventedBy: {
    service: "Find what's using it",
    "an hour later": "Find what's using it",
    "after a reboot": "Raise the limit",
    "memory limit": "Raise the limit",
    eviction: "Check writes and eviction",
    durable: "Raise the limit",
    "nothing lost": "List the cache's keys",
  },
};
