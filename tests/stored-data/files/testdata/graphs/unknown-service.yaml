name: Retry storm
duration: 2 min
warmUp: 10 s
sources:
  users:
    arrivals: poisson 16/s
    calls:
      to: missing
      timeout: 1 s
      retry: { attempts: 3, backoff: fixed 100 ms }
services:
  api:
    instances: 1
    concurrency: 2
    queue: 200
    steps:
      - work: exponential 100 ms
incidents:
  - { traffic: users, factor: 2, at: 30 s, for: 20 s }
