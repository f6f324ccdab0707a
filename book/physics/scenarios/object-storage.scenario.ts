import { EventQueue, keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { exponential, generateArrivals } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";

const maxAttempts = 10;
const warmUp = 5_000;
const duration = 25_000;

interface Traffic {
  /** When each write was committed, in ms. */
  readonly commits: number[];
  requests: number;
}

/** Every write reads the latest version and puts the next one, and starts over if another write got there first. */
function commitSeparately(arrivals: readonly number[], roundTrip: number): Traffic {
  const traffic: Traffic = { commits: [], requests: 0 };
  const queue = new EventQueue<{ readonly attempt: number; readonly version?: number }>();
  for (const at of arrivals) queue.push(Math.round(at), { attempt: 1 });
  for (let request = queue.pop(); request !== undefined; request = queue.pop()) {
    const { attempt, version } = request;
    const latest = traffic.commits.length;
    traffic.requests += 1;
    if (version === undefined) queue.push(queue.now + roundTrip, { attempt, version: latest });
    else if (version === latest) traffic.commits.push(queue.now);
    else if (attempt < maxAttempts) queue.push(queue.now + roundTrip, { attempt: attempt + 1 });
  }
  return traffic;
}

/** One committer puts everything that arrived during its last put. It knows the latest version without reading it. */
function commitInBatches(arrivals: readonly number[], roundTrip: number): Traffic {
  const traffic: Traffic = { commits: [], requests: 0 };
  let batchStart = -Infinity;
  for (const at of arrivals) {
    if (at > batchStart) {
      batchStart = Math.max(at, batchStart + roundTrip);
      traffic.requests += 1;
    }
    traffic.commits.push(batchStart + roundTrip);
  }
  return traffic;
}

/** Many writers behind one sequence of manifests. */
export const commitThroughput: AnyExperiment = smallModel({
  id: "commit-throughput",
  title: "Many writers, one table",
  summary:
    "Writes arrive at random for 25 s, and the first 5 s aren’t counted in the rate. Each commits with a " +
    "conditional put, and fails after ten conflicts. The store has unlimited capacity.",
  leavesOut: "Uploading the data files, varying latency, and backoff.",
  parameters: {
    offered: integer("writes", { unit: "/s", min: 1, max: 200, default: 50 }, "Each comes from its own writer."),
    roundTrip: integer("round trip", { unit: "ms", min: 5, max: 1_000, default: 200 }, "For one request to the store."),
    batches: flag("group commit", false, "One committer puts all waiting writes in a single manifest."),
  },
  metrics: {
    committed: { label: "writes committed", unit: "/s", digits: 0 },
    requests: { label: "requests per committed write", unit: "", digits: 1 },
  },
  chart: { metric: "committed", parameter: "offered", at: [1, 5, 10, 20, 50] },
  measure({ offered, roundTrip, batches }, seed) {
    const arrivals = generateArrivals(keyedRandom(seed), 0, 1_000 / offered, duration);
    const { commits, requests } = (batches ? commitInBatches : commitSeparately)(arrivals, roundTrip);
    return {
      committed: (1_000 * commits.filter((at) => at >= warmUp && at < duration).length) / (duration - warmUp),
      requests: requests / Math.max(1, commits.length),
    };
  },
});

interface Manifest {
  readonly epoch: number;
  /** Missing in the manifest that announces a takeover. */
  readonly batch?: number;
}

/** Puts a manifest at the first free version from `version` on, unless a newer epoch fences it off. */
function commit(manifests: Manifest[], version: number, manifest: Manifest, checksEpoch: boolean): void {
  const conflicts = manifests.slice(version);
  if (!checksEpoch || conflicts.every(({ epoch }) => epoch <= manifest.epoch)) manifests.push(manifest);
}

/** A committer that pauses for longer than its lease. */
export const zombieCommitter: AnyExperiment = smallModel({
  id: "zombie-committer",
  title: "A committer that wakes up late",
  summary:
    "A committer pauses 100 times, for 5 s on average, just after it renews its lease and before it puts a batch. " +
    "If the lease expires, a standby takes over and commits that batch. All puts are conditional.",
  leavesOut: "Crashes, and a committer that wakes up in the middle of a takeover.",
  parameters: {
    lease: integer("lease", { unit: "s", min: 1, max: 60, default: 10 }, "The standby takes over when it expires."),
    checksEpoch: flag("check the epoch", false, "After a conflict, a committer stops if the winner’s epoch is newer."),
  },
  metrics: {
    takeovers: { label: "takeovers", unit: "", digits: 0 },
    duplicates: { label: "batches committed twice", unit: "", digits: 0 },
  },
  chart: { metric: "duplicates", parameter: "lease", at: [2, 5, 10, 20, 30] },
  measure({ lease, checksEpoch }, seed) {
    const random = keyedRandom(seed);
    const manifests: Manifest[] = [];
    let epoch = 0;
    for (let batch = 0; batch < 100; batch += 1) {
      const [version, pending] = [manifests.length, { epoch, batch }];
      if (exponential(random, 5, 1, batch) > lease) {
        epoch += 1;
        manifests.push({ epoch }, { epoch, batch });
      }
      commit(manifests, version, pending, checksEpoch);
    }
    const batches = manifests.flatMap(({ batch }) => batch ?? []);
    return { takeovers: epoch, duplicates: batches.length - new Set(batches).size };
  },
});
