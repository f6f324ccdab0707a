interface Format {
  readonly name: string;
  readonly matches: (head: string) => boolean;
  readonly hint: string;
}

const hasKeys =
  (...keys: readonly string[]) =>
  (head: string): boolean =>
    /^[[{]/.test(head) && keys.every((key) => new RegExp(`"(?:${key})"\\s*:`).test(head));

const startsLike = (pattern: RegExp) => (head: string) => pattern.test(head);

const traceHint = "fieldbook import reads traces as OTLP or Jaeger JSON.";
const requestHint = "fieldbook whatif needs each request's time, duration_ms, and status.";
const metricsHint = "Export the metrics from Prometheus, or as a table.";

const formats: readonly Format[] = [
  { name: "a Zipkin trace", matches: hasKeys("traceId", "id", "localEndpoint|binaryAnnotations"), hint: traceHint },
  { name: "an AWS X-Ray trace", matches: hasKeys("Segments", "Document"), hint: traceHint },
  { name: "a Chrome trace", matches: hasKeys("traceEvents"), hint: traceHint },
  { name: "an OTLP metrics export", matches: hasKeys("resourceMetrics", "scopeMetrics"), hint: metricsHint },
  { name: "an OTLP log export", matches: hasKeys("resourceLogs", "scopeLogs"), hint: requestHint },
  { name: "a CloudWatch export", matches: hasKeys("MetricDataResults"), hint: metricsHint },
  { name: "a Grafana dashboard", matches: hasKeys("panels", "gridPos"), hint: "Download a panel's data as CSV." },
  { name: "a HAR file", matches: hasKeys("log", "creator", "startedDateTime"), hint: requestHint },
  { name: "a k6 summary", matches: hasKeys("root_group", "metrics"), hint: requestHint },
  { name: "an Artillery report", matches: hasKeys("aggregate", "vusers.created|scenariosCreated"), hint: requestHint },
  { name: "a Gatling log", matches: startsLike(/^(?:ASSERTION\t\S+\s+)*RUN\t\S+\t\S+\t\d{13}\t/), hint: requestHint },
  {
    name: "a plain-text access log",
    matches: startsLike(/^\S+ \S+ \S+ \[\d\d\/\w{3}\/\d{4}:[^\]]+\] "/),
    hint: `Log as JSON instead. ${requestHint}`,
  },
  { name: "a Git LFS pointer", matches: startsLike(/^version https:\/\/git-lfs/), hint: "Run git lfs pull." },
  { name: "a web page", matches: startsLike(/^<(?:!doctype html|html)/i), hint: "Download the raw file instead." },
  { name: "XML", matches: startsLike(/^<(?:\?xml|testResults)/), hint: "Export it as CSV or JSON." },
];

/** Explains that a file is in a well-known format that no command reads. Returns undefined for anything else. */
export function describeForeignFormat(text: string): string | undefined {
  const head = text.slice(0, 20_000).trimStart();
  const format = formats.find(({ matches }) => matches(head));
  return format && `It looks like ${format.name}, which isn't supported. ${format.hint}`;
}
