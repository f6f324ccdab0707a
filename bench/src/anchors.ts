import { generateHistories } from "./anchor-corpus/histories.ts";
import { renderDocument } from "./anchor-corpus/document.ts";
import { measureHistory, measurePublish, computeScore } from "./anchor-corpus/measure-anchors.ts";
import { loadWrittenHistories } from "./anchor-corpus/written-histories.ts";
import { indexRevision, resolveAnchors, selectorsFor } from "../../packages/content/src/anchors/index.ts";
import type { Bench, Row } from "./measure.ts";
import { repeat, measureTime } from "./measure.ts";

const threadCount = 10_000;

const toPercentSummary = (fraction: number) => ({ median: 100 * fraction, min: 100 * fraction, max: 100 * fraction });

function listUnchangedPages() {
  const pages = generateHistories("tuning", [1]).flatMap(({ before }) => before);
  const distinct = new Map(pages.map((page) => [page.id, { ...page, id: `unchanged/${page.id}` }]));
  return renderDocument([...distinct.values()]).chapters;
}

/**
 * Measures the speed and accuracy of re-anchoring threads in a heavily rewritten text.
 *
 * The documents weren't used for tuning. The rows that have the old text go through the server's code, in a book that
 * also has six unchanged pages.
 */
export const benchmarkAnchors: Bench = async (options, listener) => {
  const histories = generateHistories("held out", [1]).filter(({ name }) => name.includes("harsh"));
  const before = renderDocument(
    histories.flatMap(({ before: text }) => text).map((item, index) => ({ ...item, id: `c/${index}` })),
  );
  const after = renderDocument(
    histories.flatMap(({ after: text }) => text).map((item, index) => ({ ...item, id: `c/${index}` })),
  );
  const chapters = new Map(before.chapters.map((chapter) => [chapter.id, chapter]));
  const locations = before.sentences.filter(({ sentence }) => sentence.text.length > 20);
  const threads = Math.ceil(threadCount / options.divisor);
  const selectors = Array.from({ length: threads }, (_, index) => {
    const { chapter, block, span } = locations[index % locations.length]!;
    return selectorsFor(chapters.get(chapter)!, { kind: "text", block, ...span });
  });
  listener.progress(`${threads} threads in ${before.chapters.length} chapters`);
  const resolve = async (): Promise<number> =>
    (await measureTime(() => resolveAnchors(selectors, indexRevision(after.chapters), indexRevision(before.chapters))))
      .seconds;
  for (let round = 0; round < options.warmUp; round += 1) await resolve();
  const seconds = await repeat(options.repetitions, resolve);
  const rows: Row[] = [
    {
      bench: "anchors",
      description: `${threads} threads re-anchored`,
      unit: "s",
      ours: seconds,
      bar: { kind: "max", value: 2 },
    },
  ];
  const unchanged = listUnchangedPages();
  for (const [kind, withText] of [
    ["gentle", true],
    ["harsh", true],
    ["gentle", false],
    ["harsh", false],
  ] as const) {
    const selected = generateHistories("held out", [1, 2, 3]).filter(({ name }) => name.includes(kind));
    const score = computeScore(
      selected.flatMap((history) => (withText ? measurePublish(history, unchanged) : measureHistory(history, false))),
    );
    const description = `${kind} rewrite, ${withText ? "old text available" : "quote only"}`;
    const bar = withText ? { bar: { kind: "min", value: 99 } as const } : {};
    rows.push({
      bench: "anchors",
      description: `${description}: found (of ${score.surviving})`,
      unit: "%",
      ours: toPercentSummary(score.correct),
      ...bar,
    });
    rows.push({
      bench: "anchors",
      description: `${description}: misplaced (of ${score.deleted} deleted)`,
      unit: "%",
      ours: toPercentSummary(score.falseAnchors),
      bar: { kind: "max", value: 7 },
    });
  }
  return [...rows, ...scoreFreeFormRewrites(unchanged)];
};

function scoreFreeFormRewrites(unchanged: ReturnType<typeof listUnchangedPages>): readonly Row[] {
  const score = computeScore(loadWrittenHistories("held out").flatMap((history) => measurePublish(history, unchanged)));
  const fractions = [
    [`found (of ${score.surviving})`, score.correct],
    ["found or suggested to the thread's owner", score.foundOrSuggested],
    [`misplaced (of ${score.deleted} deleted)`, score.falseAnchors],
  ] as const;
  return fractions.map(([description, fraction]) => ({
    bench: "anchors",
    description: `free-form rewrite: ${description}`,
    unit: "%",
    ours: toPercentSummary(fraction),
  }));
}
