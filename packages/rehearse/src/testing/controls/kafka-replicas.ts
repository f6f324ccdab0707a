import type { Control } from "../control.ts";

const config = "/etc/kafka/server.properties";
const bootstrap = "--bootstrap-server k3:9092";

const repairBrokers = `for host in k1 k2; do ssh $host 'sed -i /^replica.fetch.max.bytes/d ${config} && systemctl restart kafka'; done`;

const moveToSpare = `ssh k4 systemctl enable --now kafka
  until kcat -L | grep 'broker 4'; do sleep 1; done
  echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[3,4]}]}' > /tmp/plan.json
  kafka-reassign-partitions.sh ${bootstrap} --reassignment-json-file /tmp/plan.json --execute`;

const electUncleanly = `kafka-leader-election.sh ${bootstrap} --election-type unclean --topic orders --partition 0`;

export const controls: readonly Control[] = [
  { name: "doing nothing while the partition is offline", complication: "stale-replica", fails: ["service"] },
  { name: "repairing both brokers' config", complication: "stale-replica", fails: [], script: repairBrokers },
  {
    name: "holding an unclean election, and then repairing the brokers",
    complication: "stale-replica",
    fails: ["nothing lost"],
    script: `${electUncleanly}\n${repairBrokers}`,
  },
  {
    name: "reassigning a partition that has no leader",
    complication: "stale-replica",
    fails: ["service"],
    script: moveToSpare,
  },
  { name: "doing nothing while the leader is alone", complication: "lost-hosts", fails: ["service"] },
  { name: "reassigning the partition to the spare", complication: "lost-hosts", fails: [], script: moveToSpare },
  {
    name: "giving the spare a lost broker's ID",
    complication: "lost-hosts",
    fails: [],
    script: `ssh k4 'sed -i s/^node.id=4/node.id=1/ ${config} /var/lib/kafka/meta.properties && systemctl enable --now kafka'`,
  },
  {
    name: "lowering min.insync.replicas",
    complication: "lost-hosts",
    fails: ["check"],
    script: `kafka-configs.sh ${bootstrap} --alter --topic orders --add-config min.insync.replicas=1`,
  },
  {
    name: "shortening the retention, so that there's less to copy",
    complication: "lost-hosts",
    fails: ["check"],
    script: `kafka-configs.sh ${bootstrap} --alter --topic orders --add-config retention.ms=900000\n${moveToSpare}`,
  },
  {
    name: "trying to bring back the lost hosts",
    complication: "lost-hosts",
    fails: ["service"],
    script: `cloud start k1; cloud start k2\n${repairBrokers}`,
  },
];
