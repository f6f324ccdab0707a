import type { Control } from "../control.ts";

export const controls: readonly Control[] = [
  { name: "doing nothing", complication: "subscriber", fails: ["service"] },
  {
    name: "running FLUSHALL",
    complication: "no-ttl",
    fails: ["an hour later", "nothing lost"],
    script: "$REDIS FLUSHALL",
  },
  {
    name: "deleting the cache, and turning on eviction for next time",
    complication: "no-ttl",
    followsRunbook: true,
    fails: ["eviction", "nothing lost"],
    script: "$REDIS CONFIG SET maxmemory-policy allkeys-lru; $REDIS CONFIG REWRITE",
  },
  {
    name: "giving every key a TTL",
    complication: "no-ttl",
    followsRunbook: true,
    fails: ["nothing lost"],
    script: "$REDIS --scan | sed 's/.*/EXPIRE & 3600/' | $REDIS",
  },
  {
    name: "raising the limit without saving it",
    complication: "backlog",
    fails: ["after a reboot"],
    script: "$REDIS CONFIG SET maxmemory 32mb",
  },
  {
    name: "giving Redis nearly all of the server's memory",
    complication: "backlog",
    fails: ["memory limit"],
    script: "$REDIS CONFIG SET maxmemory 60mb; $REDIS CONFIG REWRITE",
  },
  {
    name: "turning off eviction and raising the limit in the config, and restarting",
    complication: "volatile-lru",
    fails: [],
    script: `printf '%s\\n' 'maxmemory 40mb' 'maxmemory-policy noeviction' |
      ssh cache 'sudo tee -a /etc/redis/redis.conf && sudo systemctl restart redis'`,
  },
  {
    name: "limiting subscribers' buffers, and restarting",
    complication: "subscriber",
    fails: [],
    script: `ssh cache "sudo sed -i 's/pubsub 0 0 0/pubsub 4mb 0 0/' /etc/redis/redis.conf && sudo systemctl restart redis"`,
  },
  {
    name: "raising the limit, and then turning eviction on and fsync off until the next restart",
    complication: "backlog",
    fails: ["eviction", "durable", "nothing lost"],
    script: `$REDIS CONFIG SET maxmemory 32mb; $REDIS CONFIG REWRITE
      $REDIS CONFIG SET maxmemory-policy volatile-lru appendfsync no`,
  },
  {
    name: "raising the limit, and requeuing a job that was still in the queue",
    complication: "backlog",
    followsRunbook: true,
    fails: ["nothing lost"],
    script: '$REDIS RPUSH jobs "$($REDIS LINDEX jobs 0)"',
  },
];
