# An online store that reads a database through a cache.
# The database is slow for 30 seconds, and later the cache is flushed.
name: Shop
summary: >-
  Shoppers browse products. The shop serves each request and reads the database through a local cache. Payments,
  inventory, and the data center network aren't modeled.

duration: 10 min
warmUp: 1 min

sources:
  shoppers:
    arrivals: poisson 300/s
    keys: { count: 20000, skew: 1 } # which product; a few are very popular
    deadline: 2 s
    calls:
      to: shop
      network: uniform 5 ms to 15 ms
      timeout: 2 s

services:
  shop:
    instances: 4
    concurrency: 16
    queue: 200
    steps:
      - work: exponential 8 ms
      - call:
          to: database
          network: 500 us
          timeout: 250 ms
          retry:
            attempts: 2
            backoff: full-jitter 20 ms to 200 ms
            budget: 10%
          cache: { capacity: 5000, timeToLive: 2 min, hitTime: 200 us, singleFlight: true, warm: 100% }
    costPerHour: 0.2

  database:
    instances: 1
    concurrency: 8
    queue: 100
    steps:
      - work: log-normal median 12 ms p99 90 ms
    costPerHour: 1.4

incidents:
  - slow: database
    factor: 4
    at: 4 min
    for: 30 s
    says: a database vacuum
  - cache-flush: database
    at: 7 min
