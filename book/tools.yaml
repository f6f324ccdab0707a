# Tools that apply the book to your own system. They appear on /tools/, where those with `outputLines` come first and show
# their guide's output. Each chapter links to the tools that list it, and unlisted chapters link to the first tool.
- title: Readiness review
  url: /readiness-review/
  description: A launch checklist for your team
  chapters:
    - operate/ducks-in-a-row
    - change/schema-api-change
    - secure/tenants-personal-data-audit
    - secure/supply-chain-firmware-updates
- title: Rehearse an incident
  url: /docs/guides/rehearse/
  command: fieldbook rehearse
  outputLines: 10
  description: Get paged for real servers in a Linux sandbox, fix them by hand or with your runbook, and have your recovery graded
  chapters: [operate/on-call-incidents]
- title: Find races and lost writes
  url: /docs/guides/probe/
  command: fieldbook probe
  description: Send a few sample requests to your service with faults and overlaps, and see which data ends up wrong
  chapters:
    - physics/partial-failure
    - physics/transactions-and-sagas
    - physics/leases-locks-and-fencing
    - robust/timeouts-retries-idempotency
    - robust/testing
- title: Playground
  url: /playground/
  description: Sketch your architecture, break it, and find its weak spots
  chapters:
    - robust/timeouts-retries-idempotency
    - robust/metastable-failure
    - robust/overload
    - robust/caching
    - robust/serving-language-models
    - robust/failure-domains
    - change/designing-a-service
- title: History checker
  url: /check/
  description: Check whether a recorded history is linearizable or serializable
  chapters:
    - physics/consistency-models
    - physics/replication
    - physics/transactions-and-sagas
    - physics/leases-locks-and-fencing
    - physics/logs-and-queues
- title: Alert rules
  url: /alerts/
  description: Prometheus rules for your service
  chapters: [operate/error-budgets, operate/measuring]
- title: Consistency map
  url: /consistency-map/
  description: What each model allows, and what your database provides
  chapters: [physics/consistency-models, physics/transactions-and-sagas]
- title: Database test results
  url: /databases/
  description: Anomalies observed on real databases, and how to test yours
  chapters: [physics/transactions-and-sagas, physics/replication, physics/leases-locks-and-fencing]
- title: Choose a guarantee
  url: /physics/consistency-models/#is-eventual-consistency-good-enough-for-this-data
  description: What each kind of data needs
  chapters: [physics/cap-and-pacelc, physics/crdts-and-working-offline]
- title: Test a Node.js service
  url: /docs/guides/sim/
  command: fieldbook/sim
  description: Run your service in virtual time, with a fault at every message
  chapters:
    - physics/transactions-and-sagas
    - physics/durable-execution
    - robust/timeouts-retries-idempotency
    - robust/testing
- title: Inject faults
  url: /docs/guides/faults/
  command: fieldbook faults
  description: Measure how your HTTP service times out, retries, and recovers
  chapters:
    - robust/timeouts-retries-idempotency
    - robust/metastable-failure
    - robust/connections
    - robust/testing
- title: Test your own program
  url: /docs/guides/test/
  command: fieldbook test
  description: Run your nodes, in any language, under crashes and partitions
  chapters:
    - physics/partial-failure
    - physics/time-and-order
    - physics/consensus
    - physics/membership-and-failure-detection
    - physics/partitioning-and-rebalancing
    - physics/crdts-and-working-offline
    - physics/logs-and-queues
    - robust/testing
- title: Simulate your services
  url: /docs/guides/simulate/
  command: fieldbook simulate
  description: Model your system as a service graph, then add load and faults
  chapters:
    - robust/timeouts-retries-idempotency
    - robust/metastable-failure
    - robust/overload
    - robust/caching
    - robust/failure-domains
    - operate/tail-latency
    - operate/fleet
    - cases/outages-replayed
- title: Predict more load
  url: /docs/guides/whatif/
  command: fieldbook whatif
  description: Estimate your headroom from your own metrics
  chapters: [operate/queues, robust/overload]
- title: Backtest your alerts
  url: /docs/guides/slo/
  command: fieldbook slo
  description: Lint your alerts, and replay them against past incidents
  chapters: [operate/error-budgets, operate/measuring]
- title: Measure delivery
  url: /docs/guides/delivery/
  command: fieldbook delivery
  description: Compute DORA metrics from Git and your deploy records
  chapters: [operate/delivery, operate/progressive-delivery, change/architecture-teams]
- title: Check readiness
  url: /docs/guides/ready/
  command: fieldbook ready
  description: Check your services against the checklists, with evidence that expires
  chapters:
    - operate/ducks-in-a-row
    - robust/connections
    - robust/rate-limiting
    - robust/service-discovery
    - robust/regions-and-recovery
    - change/controllers
    - physics/durable-execution
    - change/configuration-rollout
    - secure/identity-certificates-zero-trust
- title: Write a drill
  url: /docs/guides/drill/
  command: fieldbook drill
  description: Turn your last incident into an on-call drill
  chapters: [operate/on-call-incidents]
- title: Build your own edition
  url: /docs/guides/edition/
  command: fieldbook edition
  description: Run the claims with your numbers and add your own pages
  chapters: [cases/this-handbook]
