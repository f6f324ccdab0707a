import { anchorChapter, indexRevision, resolveAnchors, selectorsFor } from "@fieldbook/content";
import type { AnchorChapter } from "@fieldbook/content";
import { expect, it } from "vitest";
import { book as stock } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { build, readChapters } from "./released-edition.ts";

shareResults();

/** The first words of the blocks that 0.9.0 cut and that have since been restored, by chapter. */
const restored: Readonly<Record<string, readonly string[]>> = {
  "cases/outages-replayed": ["Facebook would have been down", "Three minutes after"],
  "cases/this-handbook": ["Your organization's edition"],
  "change/configuration-rollout": ["Then wait between waves"],
  "change/designing-a-service": ["Most of this bill"],
  "change/schema-api-change": [
    "Some API changes are safe",
    "Change One step?",
    "If you ignore the last row",
    "A deprecation email",
  ],
  "operate/measuring": ["Keep pages rare", "Compute each period"],
  "physics/consistency-models": ["Reading its own writes is also", "Two limits apply", "A client read 36"],
  "physics/crdts-and-working-offline": [
    "The theory guarantees",
    "Cassandra's manual calls",
    "In Cassandra, tombstones",
  ],
  "physics/durable-execution": ["The work is"],
  "physics/leases-locks-and-fencing": ["We'd put Amazon"],
  "physics/logs-and-queues": ["Use a queue for independent", "Two mistakes defeat"],
  "physics/membership-and-failure-detection": ["It also learns from", "Gossip makes membership"],
  "physics/partitioning-and-rebalancing": ["This wait was the main", "With 80 left"],
  "physics/time-and-order": ["A slow clock is sneakier"],
  "robust/connections": ["If calls take far longer"],
  "robust/overload": ["Behind the long queue"],
  "robust/rate-limiting": ["Count by something"],
  "robust/regions-and-recovery": ["The application has to move", "This is static stability again", "None succeed."],
  "robust/testing": ["We find that cheering"],
  "secure/supply-chain-firmware-updates": ["Where the bad code", "Two signatures, by themselves"],
};

const released = readChapters("0.8.0");
const blocks = Object.entries(restored).flatMap(([chapter, openings]) =>
  openings.map((opening) => {
    const block = released
      .find(({ id }) => id === chapter)!
      .blocks.find(({ text }) => text.replaceAll("’", "'").startsWith(opening));
    if (block === undefined) throw new Error(`No block in 0.8.0's ${chapter} starts with "${opening}".`);
    return { chapter, block, target: `${chapter}#${block.id}` };
  }),
);

it("fits 0.8.0's pins of the restored blocks", async () => {
  const { book } = await build(
    "blocks",
    blocks.map(({ target, block }) => ({ action: "replace", target, base: block, text: "Ours." })),
  );
  expect(Object.fromEntries(book.edition!.overrides.map(({ id, state }) => [id, state]))).toEqual(
    Object.fromEntries(blocks.map(({ target }) => [target, "fits"])),
  );
});

it("finds 0.8.0's threads on the restored blocks", () => {
  const anchors = blocks.map(({ chapter, block }) => {
    const all = released.find(({ id }) => id === chapter)!.blocks;
    const section = all.slice(0, all.indexOf(block)).findLast(({ kind }) => kind === "heading")?.id;
    const page = { id: chapter, blocks: [{ ...block, section }] } as AnchorChapter;
    return selectorsFor(page, { kind: "block", block: block.id });
  });
  const current = indexRevision(stock.parts.flatMap(({ chapters }) => chapters.map(anchorChapter)));
  expect(
    resolveAnchors(anchors, current).map(({ state, place }) => [state, `${place?.chapter}#${place?.block}`]),
  ).toEqual(blocks.map(({ target }) => ["exact", target]));
});
