import { exercise } from "fieldbook/exercises";

export const orders = exercise("new-leader", {
  // The leader has stopped responding. The servers in `alive` are still up.
  elect(partition, alive, ctx) {
    const next = alive.find((server) => partition.inSync.includes(server));
    if (next !== undefined) partition.leader = next;
  },

  // This server has a new leader, which has sent the epoch of each of its records.
  follow(replica, history, ctx) {
    const divergedAt = replica.log.findIndex(({ leaderEpoch }, offset) => leaderEpoch !== history[offset]);
    if (divergedAt >= 0) replica.log.length = divergedAt;
  },

  // This server is the leader. A follower that was out of sync is fetching again.
  rejoin(replica, follower, ctx) {
    follower.inSync = false;
  },
});
