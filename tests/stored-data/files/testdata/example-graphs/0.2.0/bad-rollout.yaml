# A buggy version rolls out in waves, and the gate halts it in the first one.
# Without the gate, it reaches every instance: --without "rollouts[0].gate"
name: Bad rollout
summary: >-
  A service with 20 instances gets a new version that fails 20% of requests and is 50% slower. Each wave bakes for two
  minutes.

duration: 20 min
warmUp: 1 min

sources:
  clients:
    arrivals: daily 200/s swing 30 %
    calls: { to: checkout, network: 5 ms, timeout: 1 s }

services:
  checkout:
    instances: 20
    concurrency: 4
    queue: 20
    errorShare: 0.1 %
    steps:
      - work: erlang 30 ms stages 3
      - call: { to: payments, timeout: 500 ms }

  payments:
    instances: 4
    concurrency: 8
    queue: 50
    steps:
      - work: log-normal median 20 ms p99 120 ms

rollouts:
  - service: checkout
    what: version
    at: 5 min
    waves: [5 %, 25 %, 100 %]
    bake: 2 min
    restart: 15 s
    defect: { errorShare: 20 %, slowdown: 1.5 }
    gate: { errorShare: 2 %, minimum: 100, rollBack: true }
