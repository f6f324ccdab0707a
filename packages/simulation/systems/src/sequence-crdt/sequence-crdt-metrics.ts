/** Metrics for the impact on people editing a shared document. */
import type { SystemMetric } from "@fieldbook/engine";
import { createDivergenceMetric, createReplicaDigest } from "../shared/metrics.ts";
import { formatId } from "./replicated-list.ts";
import { getText } from "./replicated-list.ts";
import type { SequenceState } from "./sequence-state.ts";

const lostEdits: SystemMetric<SequenceState> = {
  label: "lost acknowledged edits",
  count({ history, nodes }) {
    const operations = new Map(
      nodes.flatMap(({ state }) => state.log.map((operation) => [operation.request, operation])),
    );
    const texts = nodes
      .filter(({ up }) => up)
      .map(({ state: { list, deleted } }) => ({ names: new Set(list.map(({ id }) => formatId(id))), deleted }));
    return history.filter(({ client, f, outcome }, index) => {
      if (f === "read" || outcome !== "ok") return false;
      const operation = operations.get(`c${client + 1}:${index}`);
      if (operation === undefined) return true;
      if (operation.id === null) return false;
      const name = formatId(operation.id);
      return texts.some(({ names, deleted }) =>
        f === "insert" ? !names.has(name) && !deleted.has(name) : names.has(name) && !deleted.has(name),
      );
    });
  },
};

export const sequenceCrdtMetrics = {
  lostEdits,
  apart: createDivergenceMetric<SequenceState>(createReplicaDigest(getText, ({ log }: SequenceState) => log.length)),
};
