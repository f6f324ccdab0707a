import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "hard",
  summary: "An etcd cluster has lost its majority",
  alert: "etcd has no leader, and every write is timing out.",
  notes: `You're on app, whose shop.service writes keys under orders/ through etcd1 to etcd5, and logs to /var/log/shop.log.
Billing keeps a lock in etcd too, and uses the lock's revision as a fencing token.
/etc/etcd-members lists the members. The other hosts are spares, with etcd installed. Finish with three voters.
Each host has etcd.service, /etc/default/etcd, /var/lib/etcd/default, and a log in journalctl -u etcd. There's no
TLS. Last night's snapshot is /srv/backups/nightly.db. Try: ssh etcd1 etcdctl endpoint status --write-out table`,
  runbook: "physics/consensus#recovering-from-permanent-quorum-loss",
  preventedBy: {
    service: "Find the survivors",
    "three voters": "Add the other members",
    "after a reboot": "Remove the force flag",
    durable: "Add the other members",
    "losing a member": "Add the other members",
    "one cluster": "Fence the lost members",
    "nothing lost": "Compare the survivors",
  },
};
