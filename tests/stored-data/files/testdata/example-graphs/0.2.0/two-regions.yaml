# One of two regions loses a zone at peak traffic, and its other zones have to absorb the load.
name: Two regions
summary: >-
  Clients in two regions call their local API, which reads from one account store. A zone in the first region fails for
  five minutes. Data isn't replicated, and nobody shifts traffic manually.

duration: 20 min
warmUp: 1 min

zones:
  eu-a: { region: eu }
  eu-b: { region: eu }
  us-a: { region: us }

links:
  - { from: eu-a, to: eu-b, latency: uniform 500 us to 1 ms }
  - { from: eu-a, to: us-a, latency: log-normal median 45 ms p99 70 ms }
  - { from: eu-b, to: us-a, latency: log-normal median 45 ms p99 70 ms }

sources:
  clients-eu:
    arrivals: poisson 120/s
    calls: &to-api
      to: api
      network: uniform 10 ms to 30 ms
      timeout: 1 s
      balance: choices 2
      retry: { attempts: 2, backoff: full-jitter 50 ms to 500 ms, budget: 20 % }
  clients-us:
    arrivals: poisson 60/s
    calls: *to-api

services:
  api:
    instances: 6
    concurrency: 4
    queue: { bound: 40, order: codel }
    dropsExpired: true
    zones: [eu-a, eu-b, us-a]
    steps:
      - work: exponential 40 ms
      - call: { to: accounts, timeout: 300 ms, balance: least-requests }
    costPerHour: 0.1
    autoscaling: { min: 6, max: 12, target: 60 %, every: 30 s, startUp: 90 s, coolDown: 5 min }

  accounts:
    instances: 3
    concurrency: 8
    queue: 100
    zones: [eu-a, eu-b, us-a]
    steps:
      - work: log-normal median 5 ms p99 30 ms
    costPerHour: 0.5

incidents:
  - { zone-down: eu-a, at: 8 min, for: 5 min, says: power fails in eu-a }
