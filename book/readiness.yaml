# The items that `fieldbook ready` checks for each service, mostly from the managers' checklists. Each has a supporting
# claim, a validity period for its evidence, the services it applies to, an impact, an action, and a question to ask.
# docs/reference/ready.md explains the keys.

- check: change/architecture-teams#each-service-has-one-owner
  claim: a-team-for-each-layer
  shownBy: owner
  loses: time
  do: Assign a single owning team.
  ask: Which team is responsible for it around the clock?
- check: operate/ducks-in-a-row#rollback-was-done
  claim: going-back-meets-new-data
  validDays: 92
  loses: service
  do: Roll back a release on purpose and measure how long it takes.
  ask: How long would it take to roll back to last week's version?
- check: operate/ducks-in-a-row#fallbacks-were-tried
  claim: soft-dependencies
  validDays: 92
  loses: service
  do: Disable each dependency for a few minutes, and check what users see.
  ask: Whose outage would take us down too?
- check: operate/ducks-in-a-row#backup-was-restored
  claim: an-untried-backup-is-not-there
  validDays: 92
  for: data
  hintedBy: backup
  loses: data
  do: Restore a backup and measure how long it takes.
  ask: When did we last restore a backup, and how long did it take?
- check: operate/ducks-in-a-row#expiry-dates-are-watched
  claim: a-key-replaced-in-one-step-is-an-outage
  shownBy: expiry
  for: certificates
  loses: service
  do: List everything that expires, and set an alert a month ahead.
  ask: Which certificate or key expires next, and who renews it?
- check: operate/error-budgets#measured-where-users-are
  claim: one-customer-has-nothing
  validDays: 365
  requires: objective
  loses: time
  do: Measure what users experience, not what servers report.
  ask: Would our metrics show an outage that affects only one customer?
- check: operate/error-budgets#pages-were-raised
  claim: waiting-an-hour-wakes-nobody
  validDays: 183
  requires: alert
  loses: time
  do: Test every paging alert by triggering it.
  ask: If it failed tonight, who would get paged, and how quickly?
- check: operate/on-call-incidents#may-take-changes-back
  claim: take-the-last-change-back-first
  validDays: 365
  loses: time
  do: State in the runbook that the on-call engineer can roll back, and list the exceptions.
  ask: Whose approval does the on-call engineer need to roll back at night?
- check: operate/queues#capacity-is-written-down
  claim: ninety-percent-busy-waits-nine
  validDays: 183
  loses: time
  do: Use your own metrics to calculate how much load it can handle.
  ask: How much more load can we handle before people have to wait?
- check: robust/metastable-failure#one-layer-retries
  claim: dip-with-naive-retries
  validDays: 183
  loses: service
  do: Retry in only one layer and cap the retries.
  ask: Who can disable retries today, and when did we last test that?
- check: robust/metastable-failure#recovery-was-tested
  claim: a-load-test-has-to-come-back
  validDays: 365
  loses: service
  do: Run a load test that goes past the limit and back, and check that the service recovers.
  ask: After an overload, does it recover by itself?
- check: robust/timeouts-retries-idempotency#every-call-has-a-limit
  claim: an-extra-that-hangs-stops-the-shop
  validDays: 183
  loses: service
  do: Give every call a shorter timeout than its caller's.
  ask: What happens to our users when another service stops responding?
- check: robust/timeouts-retries-idempotency#payments-have-keys
  claim: late-payments-are-made-twice
  validDays: 365
  for: money
  loses: data
  do: Send an idempotency key with every request that moves money or sends a message.
  ask: How do we know that nobody is charged twice?
- check: secure/how-a-breach-spreads#stolen-machine-is-mapped
  claim: encryption-does-not-stop-an-intruder
  validDays: 365
  for: credentials
  loses: data
  do: Draw what its credentials open, and what those systems open in turn.
  ask: If this service were broken into, what else would we lose?
- check: secure/how-a-breach-spreads#old-key-was-rejected
  claim: an-audit-misses-a-failed-rotation
  validDays: 365
  for: credentials
  loses: data
  do: Rotate one of its keys, and check that the old one is rejected.
  ask: If one of its keys leaked, how would we know that it no longer works?
- check: secure/tenants-personal-data-audit#tenants-are-tested
  claim: a-cache-key-without-the-customer
  validDays: 31
  for: tenants
  loses: data
  do: Run a test that logs in as one customer and requests another's data.
  ask: How do we know that no customer sees another's data?
- check: operate/fleet#return-was-timed
  claim: short-queue-brings-the-fleet-back
  validDays: 365
  for: devices
  loses: service
  do: Test a fleet-wide reconnect and measure how long it takes.
  ask: After an outage, how long does it take for every device to reconnect?

# Items that are checked automatically from the repository.
- id: says-when-it-is-ready
  description: It reports when it's ready, so a broken instance gets no traffic.
  evidence: A readiness probe in its manifest, or a health check in Compose.
  shownBy: probe
  loses: service
  do: Add a readiness probe.
  ask: If one instance breaks, what stops traffic from reaching it?
- id: memory-is-limited
  description: It has a memory limit, so a leak can't take down other services.
  evidence: A memory limit for each container.
  shownBy: limit
  loses: service
  do: Set a memory limit for each container.
  ask: Could a leak in this service take others down?
- id: one-copy-can-go
  description: It runs at least two replicas, so a server can be replaced without downtime.
  evidence: The replica count, or the autoscaler's minimum.
  shownBy: copies
  loses: service
  do: Run at least two replicas.
  ask: What do customers notice when one server is replaced?
- id: changes-are-tested
  description: Its tests run on every change.
  evidence: The pipeline's test step.
  shownBy: tests
  loses: time
  do: Run its tests in the pipeline.
  ask: What stops a change that breaks it?
- id: has-a-runbook
  description: Its alerts link to a runbook.
  evidence: The link in an alert, or the runbook in the repository.
  shownBy: runbook
  loses: time
  do: Write a runbook, and link to it from every alert.
  ask: What would someone who's never seen this service do if they got paged at night?
