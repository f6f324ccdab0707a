import { expect, it } from "vitest";
import { createExpander } from "./dotenv.ts";

const env = { BASE: "http://$HOST", HOST: "pay", EMPTY: "", ODD: "a$&b$c", A: "a$B", B: "b$A", SELF: "${SELF:-3000}" };

it.each([
  ["$BASE/charges", "http://pay/charges"],
  ["${EMPTY:-strict} ${UNSET:-$HOST} ${HOST:+on}", "strict pay on"],
  ["pa$word ${UNSET} $2b$10$abc", "pa$word ${UNSET} $2b$10$abc"],
  ["\\$HOST", "$HOST"],
  ["<$ODD>", "<a$&b$c>"],
  ["$A", "ab$A"],
  ["$SELF", "3000"],
])("expands %j", (text, expanded) => {
  expect(createExpander(env)(text)).toBe(expanded);
});
