import * as v from "valibot";
import { parseDocument } from "yaml";
import type { Chapter, TextBlock } from "../chapter.ts";
import { reuse } from "../reuse.ts";

/** A Prometheus alerting rule that readers can copy from a chapter. */
export interface AlertRule {
  readonly name: string;
  /** The on-call summary, with `{{ … }}` for values that Prometheus fills in. */
  readonly summary: string;
  readonly severity: string;
  /** The expressions in the rule's file, which name the metrics it needs. */
  readonly expressions: string;
  /** ID of the block containing the rule. */
  readonly block: string;
}

const ruleFile = v.object({
  groups: v.array(
    v.object({
      rules: v.array(
        v.object({
          alert: v.optional(v.string()),
          expr: v.optional(v.union([v.string(), v.number()]), ""),
          labels: v.optional(v.object({ severity: v.optional(v.string()) })),
          annotations: v.optional(v.object({ summary: v.optional(v.string()) })),
        }),
      ),
    }),
  ),
});

/** Returns a chapter's alerts in order, ignoring YAML blocks that aren't rule files. */
export const extractAlertRules = ({ blocks }: Pick<Chapter, "blocks">): readonly AlertRule[] =>
  blocks.flatMap((block) => (block.kind === "code" ? reuse("text", ["alerts", block], () => parseRules(block)) : []));

function parseRules({ id, content }: TextBlock): readonly AlertRule[] {
  if (content.type !== "code" || content.lang !== "yaml") return [];
  const document = parseDocument(content.value);
  const file = v.safeParse(ruleFile, document.errors.length > 0 ? undefined : document.toJS());
  if (!file.success) return [];
  const rules = file.output.groups.flatMap((group) => group.rules);
  const expressions = rules.map(({ expr }) => expr).join(" ");
  return rules.flatMap(({ alert, labels, annotations }) =>
    alert === undefined || annotations?.summary === undefined
      ? []
      : [{ name: alert, summary: annotations.summary, severity: labels?.severity ?? "none", expressions, block: id }],
  );
}
