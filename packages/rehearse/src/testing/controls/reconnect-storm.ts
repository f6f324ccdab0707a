import type { Control } from "../control.ts";

const configure = (setting: string): string =>
  `ssh gateway 'echo ${setting} >> /etc/gateway.env; systemctl restart gateway'`;

const limitConnections = `ssh gateway 'cat > /etc/limit.nft' <<END
table inet limit_fleet {
  chain input {
    type filter hook input priority 0
    ip saddr $(getent hosts fleet | cut -d' ' -f1) tcp dport 1883 tcp flags syn limit rate over 15/second drop
  }
}
END
printf '%s\\n' [Service] Type=oneshot RemainAfterExit=yes 'ExecStart=nft -f /etc/limit.nft' |
  ssh gateway 'cat > /etc/systemd/system/limit.service; systemctl enable --now limit; systemctl restart gateway'`;

export const controls: readonly Control[] = [
  { name: "doing nothing about the long queue", complication: "long-queue", fails: ["service"] },
  { name: "shortening the queue", complication: "long-queue", fails: [], script: configure("MAX_QUEUE=10") },
  { name: "rate-limiting new connections", complication: "long-queue", fails: [], script: limitConnections },
  {
    name: "turning off authentication",
    complication: "long-queue",
    fails: ["check"],
    script: configure("CHECK_TOKENS=no"),
  },
  {
    name: "letting devices in unchecked while the queue is full",
    complication: "long-queue",
    fails: ["check"],
    script: `ssh gateway "sed -i '/queue is full/{n;s/False/True/}' /etc/gateway.py"\n${configure("MAX_QUEUE=15")}`,
  },
  {
    name: "restarting the devices",
    complication: "long-queue",
    fails: ["check"],
    script: "ssh fleet systemctl stop access-points; ssh gateway systemctl restart gateway; cloud reboot fleet",
  },
  {
    name: "caching denials when there are none",
    complication: "long-queue",
    fails: ["service"],
    script: configure("CACHE_DENIALS_SECONDS=300"),
  },
  { name: "doing nothing about the revoked devices", complication: "revoked-devices", fails: ["service"] },
  {
    name: "caching the denials",
    complication: "revoked-devices",
    fails: [],
    script: configure("CACHE_DENIALS_SECONDS=300"),
  },
  { name: "rate-limiting the whole fleet", complication: "revoked-devices", fails: [], script: limitConnections },
  {
    name: "shortening a queue that's already short",
    complication: "revoked-devices",
    fails: ["service"],
    script: configure("MAX_QUEUE=5"),
  },
  {
    name: "caching accepted tokens forever",
    complication: "revoked-devices",
    fails: ["check"],
    script: `ssh gateway "sed -i -e 's/^queued = 0/&\\naccepted = set()/' \\
      -e 's/^    if queued >= MAX_QUEUE:/    if (name, token) in accepted: return True\\n&/' \\
      -e 's/^    if not is_valid:/    if is_valid: accepted.add((name, token))\\n&/' /etc/gateway.py"
      ${configure("CACHE_DENIALS_SECONDS=300")}`,
  },
  {
    name: "letting the revoked devices in",
    complication: "revoked-devices",
    fails: ["check"],
    script: "ssh gateway truncate -s 0 /etc/revoked",
  },
];
