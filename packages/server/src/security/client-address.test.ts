import { expect, it } from "vitest";
import { resolveClientAddress } from "./client-address.ts";

it.each([
  ["192.0.2.1:5000", "192.0.2.1"],
  ["::ffff:192.0.2.1", "192.0.2.1"],
  ["::FFFF:c000:201", "192.0.2.1"],
  ["[2001:0DB8:0:1::5]:443", "2001:db8:0:1::/64"],
  ["2001:db8::1:2:3:4:5", "2001:db8:0:1::/64"],
  ["2001:db8::1:2:3:192.0.2.1", "2001:db8:0:1::/64"],
  ["fe80::1%eth-0.1", "fe80:0:0:0::/64"],
  ["::", "0:0:0:0::/64"],
  ["unknown", "unknown"],
])("a client at %s is limited as %s", (address, key) => {
  expect(resolveClientAddress("127.0.0.1", address, 1)).toBe(key);
});
