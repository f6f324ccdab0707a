import type { FormerWording } from "@fieldbook/engine";

/** The text that the payment service's violations were hashed with. Don't change it. */
export const paymentWording: FormerWording = [
  [
    "torn-write",
    "The service lost power between two writes. Clients have paid {paid}, and {balance} is on the account.",
  ],
  ["wrong-balance", "Clients have paid {paid}, and {balance} is on the account."],
  ["receipt-changed", "{client} gets receipt {receipt} for a payment that had receipt {original}."],
  ["receipt-reused", "{client} gets receipt {receipt}, which another payment has."],
];
