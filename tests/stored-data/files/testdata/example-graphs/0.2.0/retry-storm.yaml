# A short traffic spike causes a lasting outage, because retries keep the service down after the spike has passed.
# With a retry budget, it recovers: --set sources.users.calls.retry.budget='10 %'
name: Retry storm
summary: >-
  One service at 80% utilization gets a 40 s spike. Clients make three attempts with a 1 s timeout, and the service
  keeps working on requests that have timed out.

duration: 5 min
warmUp: 30 s

sources:
  users:
    arrivals: poisson 80/s
    calls:
      to: service
      timeout: 1 s
      retry:
        attempts: 3
        backoff: fixed 100 ms

services:
  service:
    instances: 1
    concurrency: 10
    queue: 1000
    steps:
      - work: exponential 100 ms

incidents:
  - traffic: users
    factor: 2
    at: 1 min
    for: 40 s
