title: Our services
services:
  reports:
    owner: team-data
    has: []
items:
  - drop: rollback-was-done
    why: It only runs on demand.
  - drop: fallbacks-were-tried
    why: It only runs on demand.
  - drop: measured-where-users-are
    why: It only runs on demand.
  - drop: pages-were-raised
    why: It only runs on demand.
  - drop: may-take-changes-back
    why: It only runs on demand.
  - drop: capacity-is-written-down
    why: It only runs on demand.
  - drop: one-layer-retries
    why: It only runs on demand.
  - drop: recovery-was-tested
    why: It only runs on demand.
  - drop: every-call-has-a-limit
    why: It only runs on demand.
  - drop: says-when-it-is-ready
    why: It only runs on demand.
  - drop: memory-is-limited
    why: It only runs on demand.
  - drop: one-copy-can-go
    why: It only runs on demand.
  - drop: changes-are-tested
    why: It only runs on demand.
  - drop: has-a-runbook
    why: It only runs on demand.
