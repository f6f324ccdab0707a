import type { Bench, BenchOptions, Row } from "./measure.ts";
import { compare, measureTime } from "./measure.ts";
import type { Peer } from "./peers.ts";
import { buildPeer, PeerError, peers, runPeer, readPeerVersion } from "./peers.ts";
import { ringNodes, runRing } from "./token-ring.ts";

/** Messages per repetition. */
const messageCount = 600_000;
interface Load {
  /** The number of tokens each node starts with. */
  readonly tokens: number;
  /** The target ratio, by peer. */
  readonly targets: Readonly<Record<string, number>>;
}

/** Turmoil's cost is per tick, even for idle ticks, so its cost per message drops with more messages in flight. */
const loads: readonly Load[] = [
  { tokens: 1, targets: {} },
  { tokens: 2, targets: { turmoil: 5, madsim: 5 } },
  { tokens: 20, targets: { turmoil: 4, madsim: 5 } },
];

async function compareRing(peer: Peer, program: string, load: Load, options: BenchOptions): Promise<Row> {
  const { tokens, targets } = load;
  const target = targets[peer.crate];
  const hops = Math.ceil(messageCount / options.divisor / ringNodes / tokens / ringNodes) * ringNodes;
  const messages = ringNodes * tokens * hops;
  const measureOurs = async (repetition: number): Promise<number> => {
    const { seconds } = await measureTime(() => runRing({ tokens, hops, latency: peer.latency, seed: repetition }));
    return messages / seconds;
  };
  for (let round = 0; round < options.warmUp; round += 1) await measureOurs(round);
  const measurePeer = (repetition: number): number =>
    messages / runPeer(program, { tokens, hops, seed: repetition }, messages).seconds;
  const { ours: measured, peer: peerSummary, ratio } = await compare(options.repetitions, measureOurs, measurePeer);
  return {
    bench: "ring",
    description: `five nodes, ${ringNodes * tokens} tokens`,
    unit: "messages/s",
    ours: measured,
    peer: { name: `${peer.name} ${readPeerVersion(peer)}`, measured: peerSummary },
    ratio,
    ...(target === undefined ? {} : { bar: { kind: "min", value: target } }),
  };
}

/**
 * Measures messages per second around a five-node ring, compared with other simulators.
 *
 * Each tool times its own simulation, including setup but not process startup. The peers are release builds with full
 * LTO and logging off. They use their own datagram APIs, and resolve addresses once. Turmoil keeps its default tick,
 * since a shorter one would make it slower.
 */
export const benchmarkRing: Bench = async (options, listener) => {
  const rows: Row[] = [];
  for (const peer of peers) {
    try {
      listener.progress(`building ${peer.name}`);
      const program = buildPeer(peer);
      for (const load of loads) {
        listener.progress(`${ringNodes * load.tokens} tokens, against ${peer.name}`);
        rows.push(await compareRing(peer, program, load, options));
      }
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      listener.missing(error.message);
    }
  }
  return rows;
};
