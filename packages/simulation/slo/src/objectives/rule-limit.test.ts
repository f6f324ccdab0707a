import { describe, expect, it } from "vitest";
import { ruleLimit } from "./rule-limit.ts";

describe("an alerting rule's threshold", () => {
  it.each([
    ['job:errors:ratio_rate1h{service="pay"} > 14.4 * 0.001', true, 0.0144, "1h"],
    ['job:errors:ratio_rate1h{service="pay"} > 14.4 * 0.1', false, 1.44, "1h"],
    ['sum(rate(http_total{code=~"5.."}[5m])) / sum(rate(http_total[5m])) > 0.05', true, 0.05, "5m"],
    ['100 * sum(rate(http_total{code=~"5.."}[5m])) / sum(rate(http_total[5m])) > 5', true, 0.05, "5m"],
    ['sum(rate(http_total{code=~"5.."}[5m])) / sum(rate(http_total[5m])) > 5', false, 5, "5m"],
    ['sum(rate(http_total{code="500"}[5m]) * 100) / sum(rate(http_total[5m])) > 5', true, 0.05, "5m"],
    ['rate(http_total{code="500"}[5m]) / (rate(http_total[5m]) / 100) > 5', true, 0.05, "5m"],
    ['(sum(rate(a{code="500"}[5m])) or vector(0)) / (sum(rate(a[5m])) > 0) > 5', false, 5, "5m"],
    ['(sum(rate(a[5m])) - sum(rate(a{code="200"}[5m]))) / clamp_min(sum(rate(a[5m])), 1) > 5', false, 5, "5m"],
    ["(a:errors:ratio5m > 2 and a:errors:ratio1h > 2) or a:errors:ratio6h > 0.5", true, 0.5, "6h"],
    [
      "max(slo:sli_error:ratio_rate5m > (14.4 * 0.07)) without (w) and max(slo:sli_error:ratio_rate1h > (14.4 * 0.07)) without (w)",
      false,
      1.008,
      "1h",
    ],
    ["job:httpErrRatioRate5m > 2", false, 2, "5m"],
    ["job:errorratio:5m > 2", false, 2, "5m"],
    ["job:sli:ratio_rate5m > 2", false, 2, "5m"],
    ["rate(http5xx_total[5m]) / rate(requests_total[5m]) > 2", false, 2, "5m"],
    ["job:HTTPErrRatio:5m > 2", false, 2, "5m"],
    ["job:slis:ratiorate5m > 2", false, 2, "5m"],
    ["rate(httpbadrequests[5m]) / rate(httprequests[5m]) > 5", false, 5, "5m"],
    ["job:badrequests:ratio5m > 2", false, 2, "5m"],
    ["0.2 < 1 - sum(rate(good_total[1h])) / sum(rate(good_total[1h]))", true, 0.2, "1h"],
  ])("%s", (query, canFire, above, window) => {
    expect(ruleLimit(query)).toEqual({ canFire, above, window });
  });

  it.each([
    "up == 0",
    "rate(errors_total[5m]) / rate(failed_requests_total[5m]) > 2",
    "job:failed_operations:rate5m > 5",
    "sli:request_duration_seconds:p99 > 2",
    "job:errors_shared_cache:rate5m > 2",
    "node:interrupts:ratio > 2",
    "node:slice_load:ratio > 2",
    "rate(bytes_transferred_total[5m]) / rate(requests_total[5m]) > 1000",
    "rate(http_total[5m]) / rate(http_total[5m] offset 1w) > 2",
    "max_over_time(lag[5m]) / min_over_time(lag[5m]) > 2",
    "sum_over_time(lag[5m]) / count_over_time(lag[5m]) > 2",
    "lag / avg_over_time(lag[1h:]) > 2",
    "sum(lag) / on () group_right () lag > 2",
    'sum(a{code="500"}) / (sum(a) - sum(a{code="500"})) > 2',
    "a:errors:ratio5m > bool 2",
    "slo:current_burn_rate:ratio > 14.4",
    "rate(latency_sum[5m]) / rate(latency_count[5m]) > 2",
    "histogram_quantile(0.99, sum by (le) (rate(x_bucket[5m]))) > 2",
    "not a valid query",
  ])("is unknown if it isn't an error rate: %s", (query) => {
    expect(ruleLimit(query)).toEqual({ canFire: true, above: undefined, window: undefined });
  });
});
