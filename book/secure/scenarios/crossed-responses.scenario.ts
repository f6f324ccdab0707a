import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

const requests = 60_000;
const tenants = 1_000;

/** A cache client matches responses to requests by their order, and reuses a connection after a canceled request. */
export const crossedResponses: AnyExperiment = smallModel({
  id: "crossed-responses",
  title: "A connection that’s one response behind",
  summary:
    "A thousand tenants make 60,000 requests to a cache whose keys are correct. Each request reads the next " +
    "response on its connection. A canceled request leaves its response unread, and the connection is used again.",
  leavesOut:
    "Every response has the same format, so the wrong one never fails to parse. Tenants are equally active, and " +
    "mix-ups within one tenant aren’t counted.",
  parameters: {
    canceled: integer(
      "canceled requests",
      { unit: "per 10,000", min: 0, max: 100, default: 10 },
      "They’re canceled after they were sent, and before the response is read.",
    ),
    reuse: integer(
      "requests per connection",
      { min: 10, max: 3_000, default: 600 },
      "After this many, the connection is replaced.",
    ),
    checked: flag(
      "check the owner",
      false,
      "If the owner stored in the response isn’t the tenant who asked, fail the request and close the connection.",
    ),
  },
  metrics: {
    leaked: { label: "responses with another tenant’s data", unit: "", digits: 0 },
    blocked: { label: "requests that the check fails", unit: "", digits: 0 },
  },
  chart: { metric: "leaked", parameter: "canceled", at: [0, 1, 5, 10, 20, 50, 100] },
  measure({ canceled, reuse, checked }, seed) {
    const random = keyedRandom(seed);
    const totals = { leaked: 0, blocked: 0 };
    /** The owners of the responses that are waiting on the connection. */
    let unread: number[] = [];
    for (let request = 0; request < requests; request += 1) {
      if (request % reuse === 0) unread = [];
      const tenant = random.below(tenants, 1, request);
      unread.push(tenant);
      if (random.below(10_000, 2, request) < canceled || unread.shift() === tenant) continue;
      totals[checked ? "blocked" : "leaked"] += 1;
      if (checked) unread = [];
    }
    return totals;
  },
});
