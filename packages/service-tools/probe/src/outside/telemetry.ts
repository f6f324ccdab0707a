/** Recognizes Sentry and OpenTelemetry by their paths and clients. They're meant to differ after a fault. */
export const isTelemetry = (url: string, userAgent = ""): boolean =>
  /\/api\/\d+\/envelope\//.test(url) || userAgent.includes("OTel-OTLP-Exporter");
