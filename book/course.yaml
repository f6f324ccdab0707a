# The course: every chapter, lab, exercise, and drill, exactly once. This order drives the course page, the sidebar,
# Next, Continue, and the PDF and EPUB. The build fails if a step is missing, repeated, or ahead of a prerequisite.
#
# IDs    chapter: its path in book/. lab: /lab/ID/. exercise: its ID. drill: book/drills/ID.drill.yaml.
# needs  The step's prerequisite chapters (an editorial call). An exercise or drill always needs its own chapter.
# core   In the short book, which Start, Next, and Continue follow. A core step can only need core chapters.
# new    Added to a unit that was already released. Readers who did all its other steps keep their finished unit.
# short  A shorter title for the front page.
#
# Labs and exercises follow their chapter. A drill comes a little later, so its position doesn't give away the cause.
# Each unit ends with the reader's results. Within a unit, at most three chapters come in a row.
units:
  - id: failure
    title: How requests fail
    goal: "Retry safely, without double charges or retry storms."
    steps:
      - chapter: physics/why-more-than-one-machine
        core: true
        short: Introduction
        blurb: "What a distributed system is, and what it costs."
      - chapter: physics/partial-failure
        core: true
        blurb: "What a timeout tells you, and what it doesn’t."
      - chapter: robust/timeouts-retries-idempotency
        core: true
        short: Timeouts and retries
        blurb: "How long to wait, when to retry, and how to charge only once."
        needs: [physics/partial-failure]
      - exercise: pay-once
      - chapter: robust/metastable-failure
        core: true
        blurb: "Why the outage outlasts its trigger."
        needs: [robust/timeouts-retries-idempotency]
      - exercise: retry-policy
      - drill: nobody-can-open-the-shop
        core: true
  - id: load
    title: Load and latency
    goal: "Size a service, tame its p99, and choose what to drop under overload."
    buildsOn: [failure]
    steps:
      - chapter: operate/queues
        core: true
        blurb: "Why 90% utilization feels so much worse than 70%."
      - chapter: operate/tail-latency
        blurb: "Fan-out, hedged requests, and load balancing."
        needs: [operate/queues, robust/timeouts-retries-idempotency]
      - chapter: robust/overload
        blurb: "Load shedding, priorities, and backpressure."
        needs: [operate/queues, robust/metastable-failure]
      - exercise: load-shedding
      - chapter: robust/rate-limiting
        blurb: "Token buckets, shared limits, and client-side throttling."
        needs: [robust/overload]
      - exercise: token-bucket
  - id: containment
    title: Caches and cells
    goal: "Survive a cold cache, deploy without errors, and limit the blast radius."
    buildsOn: [load]
    steps:
      - chapter: robust/caching
        blurb: "Stampedes, stale reads, and cold starts."
        needs: [operate/queues, robust/overload]
      - exercise: single-flight
      - chapter: robust/connections
        short: Connections
        blurb: "Keepalives, probes, and deploying without errors."
        needs: [robust/timeouts-retries-idempotency, operate/tail-latency]
      - exercise: clean-shutdown
      - chapter: robust/failure-domains
        core: true
        blurb: "Cells, shuffle sharding, and bulkheads."
        needs: [operate/queues, robust/timeouts-retries-idempotency, robust/metastable-failure]
      - drill: pages-do-not-load
  - id: on-call
    title: Operations and on-call
    goal: "Keep a service healthy, set an SLO, find the cause, and run an incident."
    buildsOn: [containment]
    steps:
      - chapter: operate/ducks-in-a-row
        core: true
        blurb: "What fills up and expires, who owns it, and toil."
      - chapter: operate/measuring
        blurb: "A first dashboard, and three ways that it can mislead you."
        needs: [operate/queues]
      - chapter: operate/error-budgets
        core: true
        blurb: "What to promise, and when to page."
      - drill: web-servers-are-idle
      - chapter: operate/finding-the-cause
        core: true
        blurb: "Debug an incident with heatmaps, wide events, and traces."
        needs: [physics/why-more-than-one-machine]
      - drill: the-database-is-busy
        core: true
      - chapter: operate/on-call-incidents
        core: true
        blurb: "The first fifteen minutes, and the blameless postmortem."
        needs: [operate/error-budgets]
      - chapter: cases/outages-replayed
        blurb: "GitLab, Cloudflare, and Roblox, as the responders saw them."
        needs: [operate/on-call-incidents, robust/metastable-failure, robust/caching]
      - drill: six-in-ten-requests-fail
  - id: change
    title: Shipping safely
    goal: "Roll out code, config, and schemas so that you can always roll back."
    buildsOn: [on-call]
    steps:
      - chapter: operate/delivery
        core: true
        blurb: "Small batches, cheap deployments, and what the research shows."
      - chapter: operate/progressive-delivery
        core: true
        blurb: "Canaries, waves, and automatic rollback."
        needs: [operate/error-budgets]
      - exercise: canary-gate
      - chapter: change/configuration-rollout
        blurb: "Feature flags, kill switches, and last known good."
        needs: [operate/progressive-delivery]
      - chapter: robust/service-discovery
        short: Service discovery
        blurb: "TTLs, negative caching, and empty responses."
        needs: [robust/caching, robust/connections, operate/progressive-delivery]
      - drill: a-third-of-the-orders-fail
      - chapter: change/controllers
        short: Controllers
        blurb: "Reconcile loops, stale caches, and deletion budgets."
        needs: [change/configuration-rollout, robust/timeouts-retries-idempotency]
      - chapter: change/schema-api-change
        blurb: "Migrations while two versions are live."
        needs: [operate/progressive-delivery]
      - drill: one-order-in-twenty-fails
        core: true
  - id: replication
    title: Replicas and shards
    goal: "Know which writes survive a failover, and move data under load."
    buildsOn: [failure]
    steps:
      - chapter: physics/replication
        core: true
        blurb: "Replication lag, failover, and lost writes."
        needs: [physics/partial-failure]
      - lab: primary-backup
      - lab: chain-replication
      - lab: gossip-broadcast
      - chapter: physics/membership-and-failure-detection
        short: Failure detection
        blurb: "Heartbeats, suspicion, and false positives."
        needs: [physics/partial-failure, physics/replication]
      - lab: phi-accrual
      - lab: swim
      - exercise: not-dead
      - chapter: physics/partitioning-and-rebalancing
        short: Partitioning
        blurb: "Shard keys, hot spots, and live resharding."
        needs: [physics/replication]
      - lab: consistent-hashing
      - drill: the-shop-cannot-reach-its-database
        core: true
  - id: consistency
    title: Time and consistency
    goal: "Say exactly what a read may return, and what that guarantee costs."
    buildsOn: [replication]
    steps:
      - chapter: physics/time-and-order
        blurb: "Clock skew, happens-before, and logical clocks."
        needs: [physics/partial-failure]
      - lab: lamport-mutual-exclusion
      - lab: causal-broadcast
      - exercise: answer-before-question
      - lab: hybrid-logical-clocks
      - exercise: steady-clock
      - lab: chandy-lamport-snapshot
      - chapter: physics/cap-and-pacelc
        core: true
        blurb: "What you give up in a partition, and the rest of the time."
        needs: [physics/partial-failure, physics/replication]
      - chapter: physics/consistency-models
        blurb: "From linearizable to eventual, on a single register."
        needs: [physics/time-and-order, physics/cap-and-pacelc]
      - lab: quorum-register
      - exercise: new-then-old
      - chapter: physics/crdts-and-working-offline
        blurb: "Replicas that merge without coordination."
        needs: [physics/time-and-order, physics/cap-and-pacelc]
      - lab: crdt-counters
      - exercise: count-offline
      - lab: lww-register
      - lab: or-set
      - exercise: removed-is-removed
      - lab: sequence-crdt
  - id: consensus
    title: Consensus and locks
    goal: "Implement the core of Raft and Paxos, and use locks safely."
    buildsOn: [consistency]
    steps:
      - chapter: physics/consensus
        core: true
        blurb: "Terms, quorums, commits, and an isolated leader."
        needs: [physics/replication, physics/cap-and-pacelc]
      - lab: raft
      - exercise: your-vote
      - exercise: figure-8
      - lab: single-decree-paxos
      - exercise: one-value
      - lab: multi-paxos
      - lab: viewstamped-replication
      - chapter: physics/leases-locks-and-fencing
        blurb: "What a distributed lock can and can’t guarantee."
        needs: [physics/consensus, physics/time-and-order]
      - lab: lease-with-fencing
      - exercise: late-write
  - id: transactions
    title: Transactions and logs
    goal: "Keep two systems in sync without losing or duplicating work."
    buildsOn: [replication]
    steps:
      - chapter: physics/transactions-and-sagas
        core: true
        blurb: "Isolation levels, two-phase commit, and the outbox."
        needs: [robust/timeouts-retries-idempotency]
      - lab: two-phase-commit
      - exercise: in-doubt
      - lab: saga
      - exercise: cancelled-trip
      - lab: snapshot-isolation
      - exercise: one-shift
      - lab: three-bugs
        needs: [physics/transactions-and-sagas, robust/timeouts-retries-idempotency]
      - chapter: physics/logs-and-queues
        blurb: "Offsets, poison messages, and “exactly once.”"
        needs: [physics/transactions-and-sagas, physics/replication]
      - lab: partitioned-log
      - exercise: new-leader
      - chapter: physics/durable-execution
        blurb: "Journals, replay, and changing a running workflow."
        needs: [physics/transactions-and-sagas, physics/logs-and-queues]
  - id: security
    title: Security and devices
    goal: "Rotate keys, isolate tenants, and update devices you can’t touch."
    buildsOn: [change, consistency]
    steps:
      - chapter: secure/how-a-breach-spreads
        core: true
        short: Breaches
        blurb: "Follow stolen keys, cut their paths, and evict an intruder."
      - chapter: secure/people-and-agents
        core: true
        new: true
        short: People and agents
        blurb: "Phishing, temporary access, CI jobs, and AI agents."
        needs: [secure/how-a-breach-spreads]
      - chapter: secure/identity-certificates-zero-trust
        blurb: "Certificates, tokens, and revoked permissions."
        needs: [physics/time-and-order, physics/replication]
      - exercise: confused-deputy
      - chapter: secure/tenants-personal-data-audit
        core: true
        blurb: "Isolation, encryption, erasure, and audits."
        needs: [secure/how-a-breach-spreads, robust/failure-domains]
      - drill: certificates-are-not-renewed
      - chapter: secure/supply-chain-firmware-updates
        blurb: "Signing, staged rollouts, and recovery."
        needs: [secure/identity-certificates-zero-trust, operate/progressive-delivery]
  - id: data-and-models
    title: Data and models
    goal: "Commit to a bucket safely, catch wrong data in time, and serve a language model."
    buildsOn: [containment, consensus, transactions]
    steps:
      - chapter: physics/object-storage
        short: Object storage
        blurb: "Manifests, conditional writes, and group commit."
        needs: [physics/leases-locks-and-fencing, physics/transactions-and-sagas]
      - chapter: robust/silent-corruption
        short: Silent corruption
        blurb: "Checksums, scrubbing, and jobs that can run twice."
        needs: [physics/replication, physics/object-storage]
      - chapter: robust/serving-language-models
        short: Language models
        blurb: "Count tokens, route to the cache, and stream."
        needs: [robust/overload, robust/caching, robust/failure-domains]
  - id: production
    title: Ready for production
    goal: "Survive the loss of a region, prove it, and bring a whole fleet back."
    buildsOn: [change, consensus, transactions, security]
    steps:
      - chapter: robust/regions-and-recovery
        short: Disaster recovery
        blurb: "RPO, RTO, and restores that really work."
        needs: [physics/replication, robust/failure-domains]
      - chapter: robust/testing
        blurb: "Fault injection, load tests, and game days."
        needs: [robust/regions-and-recovery, robust/metastable-failure, operate/measuring, physics/consistency-models]
      - chapter: change/architecture-teams
        blurb: "Splitting a live system, and keeping one maintainable."
        needs: [physics/transactions-and-sagas, change/schema-api-change]
      - drill: a-zone-is-gone
        core: true
      - chapter: change/designing-a-service
        new: true
        blurb: "From a request to a priced, reviewed, one-page design."
        needs: [robust/failure-domains, operate/error-budgets, physics/transactions-and-sagas]
      - drill: you-lead
      - chapter: operate/fleet
        core: true
        blurb: "Case study: 300,000 devices and one cloud."
        needs: [robust/metastable-failure, robust/failure-domains, operate/progressive-delivery]
      - drill: access-points-are-offline
        core: true

# Chapters that follow the course and aren't part of it.
appendix:
  - chapter: cases/this-handbook

# The questions on /summary/. Editions replace them by ID: see docs/reference/leaders.md.
meeting:
  - id: backups
    group: Robust
    brief: cases/outages-replayed
    check: answers/how-often-should-we-back-up-and-how-do-we-know-that-it-works
    rehearsal: deleted-data
    decision: what-saved-means
  - id: rollouts
    group: Robust
    brief: change/configuration-rollout
    check: answers/how-big-should-a-canary-be-and-how-long-should-it-run
    decision: blast-radius
  - id: retries
    group: Robust
    brief: robust/metastable-failure
    check: answers/breaking-a-retry-storm
  - id: breaches
    group: Secure
    brief: secure/how-a-breach-spreads
    check: secure/how-a-breach-spreads#a-one-page-threat-model
  - id: access
    group: Secure
    brief: secure/people-and-agents
    check: answers/should-developers-have-access-to-production-and-how-do-we-remove-it-when-they-leave
  - id: tenants
    group: Secure
    brief: secure/tenants-personal-data-audit
    check: answers/should-each-tenant-have-its-own-database
  - id: limits
    group: Maintainable
    brief: operate/ducks-in-a-row
    check: operate/ducks-in-a-row#finding-what-s-about-to-run-out
    rehearsal: disk-full
  - id: rollbacks
    group: Maintainable
    brief: operate/on-call-incidents
    check: answers/a-release-is-failing-do-we-roll-back-or-fix-forward
    decision: release-freeze
  - id: bill
    group: Maintainable
    brief: operate/queues
    check: answers/the-aws-or-cloud-bill-jumped-what-can-we-safely-cut
    decision: lost-data-center
