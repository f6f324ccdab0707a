import { expect, it } from "vitest";
import { formatAlertTitle } from "./alert-title.ts";

it.each([
  ["Checkout is\ndown. Customers are calling.", "Checkout is down"],
  ["Sev. 1: approx. 40% of orders fail. Nothing was deployed.", "Sev. 1: approx. 40% of orders fail"],
  ["p99 > 2.5 s", "p99 > 2.5 s"],
])("names %j by its first sentence", (alert, title) => expect(formatAlertTitle(alert)).toBe(title));
