import { createHash } from "node:crypto";
import type { ItemResult } from "./item-result.ts";
import { decideReadiness, findSettlement } from "./settle.ts";
import type { Report } from "./write-report.ts";

/** Derives a stable UUID, so that reports can be compared. */
function deriveUuid(...keys: readonly string[]): string {
  const digits = createHash("sha256").update(JSON.stringify(keys)).digest("hex");
  const parts = [digits.slice(0, 8), digits.slice(8, 12), `5${digits.slice(13, 16)}`, `8${digits.slice(17, 20)}`];
  return [...parts, digits.slice(20, 32)].join("-");
}

const formatTime = (timestamp: number): string => new Date(timestamp).toISOString();

/** OSCAL only has "satisfied" and "not-satisfied", so other results go in the reason. */
const getStatus = ({ result }: ItemResult): { readonly state: string; readonly reason: string } => ({
  state: result === "passed" ? "satisfied" : "not-satisfied",
  reason: result === "passed" ? "pass" : result === "failed" ? "fail" : "other",
});

/** Formats a report as OSCAL 1.1.2 assessment results. */
export function formatOscal({ declaration: { title }, now, services }: Report): string {
  const time = formatTime(now);
  const plan = deriveUuid(title, "plan");
  const components = services.map(({ service, owner }) => ({
    uuid: deriveUuid(title, service),
    type: "service",
    title: service,
    description: owner === undefined ? "No single owner is known." : `Owned by ${owner}.`,
    status: { state: "operational" },
  }));
  const entries = services.flatMap(({ service, findings }) =>
    findings.map((finding) => {
      const { item, result, message, place, collected, until } = finding;
      const { record, waiver, drop } = findSettlement(finding, service, now) ?? {};
      const settlements = [record, waiver, drop].flatMap((line) => (line === undefined ? [] : [`    ${line}`]));
      const observation = {
        uuid: deriveUuid(title, service, item.id, "observation", time),
        description: `${result}: ${message}`,
        methods: ["EXAMINE"],
        subjects: [{ "subject-uuid": deriveUuid(title, service), type: "component" }],
        "relevant-evidence": place && [{ description: `${place.path}:${place.line}` }],
        collected: formatTime(collected ?? now),
        expires: until === undefined ? undefined : formatTime(until),
        remarks: finding.generated ? "This record is generated example data, not evidence." : undefined,
      };
      return {
        observation,
        finding: {
          uuid: deriveUuid(title, service, item.id, "finding", time),
          title: `${service}: ${item.id}`,
          description: item.description,
          target: { type: "objective-id", "target-id": item.id, status: { ...getStatus(finding), remarks: result } },
          remarks:
            settlements.length === 0
              ? undefined
              : `Settle it with one of these lines, in records.jsonl or, to drop it, in fieldbook.yaml:\n\n${settlements.join("\n")}`,
          "related-observations": [{ "observation-uuid": observation.uuid }],
        },
      };
    }),
  );
  const controls = [...new Set(services.flatMap(({ findings }) => findings.map(({ item }) => item.id)))];
  const data = {
    uuid: deriveUuid(title, "results", time),
    metadata: { title, "last-modified": time, version: time.slice(0, 10), "oscal-version": "1.1.2" },
    "import-ap": { href: `#${plan}` },
    results: [
      {
        uuid: deriveUuid(title, "result", time),
        title,
        description: "Services checked against the handbook's checklists.",
        props: [{ name: "verdict", ns: "urn:fieldbook:ready", value: decideReadiness(services) }],
        start: time,
        end: time,
        "local-definitions": { components },
        "reviewed-controls": {
          "control-selections": [{ "include-controls": controls.map((id) => ({ "control-id": id })) }],
        },
        observations: entries.map(({ observation }) => observation),
        findings: entries.map(({ finding }) => finding),
      },
    ],
    "back-matter": {
      resources: [{ uuid: plan, title: "fieldbook.yaml", description: "The items that apply to each service." }],
    },
  };
  return `${JSON.stringify({ "assessment-results": data }, null, 2)}\n`;
}
