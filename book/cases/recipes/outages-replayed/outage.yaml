name: A command removes capacity
duration: 2 min
sources:
  people:
    arrivals: poisson 240/s
    calls: { to: index, timeout: 1 s, balance: choices 2, retry: { attempts: 3, backoff: full-jitter 100 ms to 1 s } }
services:
  index: { instances: 40, concurrency: 1, queue: 50, steps: [{ work: exponential 100 ms }] }
incidents:
  - { down: index, instances: 20, at: 30 s, for: 90 s, description: a command removes servers }
