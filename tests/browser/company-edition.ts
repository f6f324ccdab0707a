const fence = "```";

/** A made-up company's edition, by path. */
export const companyFiles: Readonly<Record<string, string>> = {
  "edition.yaml": `title: Engineering
company: Lark & Spur
logo: logo.svg
owner: Platform group
base: fieldbook
blocks:
  - replace: physics/logs-and-queues#should-i-use-kafka-a-message-queue-or-a-database-table
    why: We already run SQS.
    text: Use SQS, through the platform's job library.
course:
  why: New engineers go on call in their second week.
  tracks:
    start:
      title: Your first week
      steps: [{ page: architecture/orders }, { chapter: robust/metastable-failure }, { page: postmortems/checkout.md }]
`,
  "logo.svg":
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><circle cx="12" cy="12" r="12" fill="#75c"/></svg>',
  "pages/README.md": `# How we stay up

We sell groceries, and one database takes every order. These pages cover its design, its outages, and our decisions.

If you've been paged, start with [this runbook](runbooks/checkout.md).
`,
  "pages/architecture/orders.md": `---
status: superseded
description: For the alert ZebraQueueStuck.
---
# How an order flows

${fence}mermaid
flowchart LR
  Web["Web<hr>tier"] --> Orders
  click Orders "https://example.org/orders"
${fence}

${fence}mermaid
sequenceDiagram
  Web->>Orders: reserve<br/>and charge
${fence}
`,
  "pages/runbooks/checkout.md": `---
owner: Bob
reviewed: 2020-01-01
---
# Checkout is failing

> [!WARNING]
> Don't add web servers.

## Stop the outage

1. Turn off retries:

   ${fence}console title="Run on the replica only"
   $ larkctl set checkout.retries 0
   retries -> 0
   ${fence}

2. Cancel any migration.

## Afterward

This was a [metastable failure](/robust/metastable-failure/).
`,
  "pages/runbooks/rollback.md": `# Roll back a release

Deploy the previous version.

- הודיעו לצוות.
- Page Bob!
`,
  "pages/postmortems/checkout.md": `# Checkout was down for 27 minutes

:::decision[Which fix do we fund first?]{id=checkout-fix by="VP of Engineering"}
Retries kept the database's queue full.

${fence}yaml
answers: [{ say: The queue is cheaper. }]
rows: { price: Price }
options:
  - { id: queue, name: Shorten the queue, accepts: Some errors., cells: { price: { say: Three days } } }
  - { id: double, name: Double the database, accepts: A larger bill., cells: { price: { say: A second server } } }
${fence}

The prices leave out testing.
:::
`,
};
