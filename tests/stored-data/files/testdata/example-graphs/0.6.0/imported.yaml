# Imported 2 services from a Compose file.
# 3 containers: 1 on the request path, 1 for monitoring or development, 1 with no known path from users.
# 1 possible call: 1 with only a startup order.
# Unknown:
# - The file doesn't show how requests reach these services, so they get no load until you add the calls: db.
# - These may be calls, and are written as comments: web â db.
# Guessed:
# - Load, service times, timeouts, and retries. Worker counts are placeholders.
# - Call patterns: each request calls every dependency once, in order, but a proxy picks one backend at random.
# - The entry point, based on the published ports: web.
# Left out:
# - Monitoring, admin, and test tools: adminer.

name: compose.yaml
duration: 5 min
sources:
  users:
    arrivals: poisson 100/s # guessed
    calls:
      to: web
      timeout: 5 s # guessed
      retry:
        attempts: 3 # guessed
        backoff: exponential 300 ms to 2 s # guessed
services:
  web:
    instances: 1
    concurrency: 100 # guessed (placeholder)
    steps:
      - work: log-normal median 20 ms p99 120 ms # guessed
      # - call: db # if requests use it
  db:
    instances: 1
    concurrency: 100 # guessed (placeholder)
    steps:
      - work: log-normal median 20 ms p99 120 ms # guessed
