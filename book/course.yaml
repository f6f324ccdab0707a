# Every chapter, lab, exercise, and drill, exactly once. This order drives the contents, the menu, Next, Continue, and
# the PDF and EPUB. The build fails if a step is missing, repeated, or ahead of a prerequisite.
#
# Readers see the parts under `shortBook`, and never these units. Editions move and extend a unit by its ID, so keep it.
#
# IDs    chapter: its path in book/. lab: /lab/ID/. exercise: its ID. drill: book/drills/ID.drill.yaml.
# needs  The step's prerequisite chapters (an editorial call). An exercise or drill always needs its own chapter.
# core   A lesson, which Start, Next, and Continue follow. A core step can only need core chapters.
# under  The lesson that an optional chapter deepens. By default, it's the lesson above. Practice goes with the chapter
#        above it.
# new    Added after its unit was released. An edition's own unit stays finished for readers who did its other steps.
# short  A shorter title for the contents.
#
# Labs and exercises follow their chapter. A drill comes a little later, so its position doesn't give away the cause.
# A `suggested` drill is optional, and only needs core chapters.
units:
  - id: failure
    title: How requests fail
    goal: "Retry safely, without double charges or retry storms."
    steps:
      - chapter: physics/why-more-than-one-machine
        core: true
        blurb: "What a distributed system is, and what it costs."
      - chapter: physics/partial-failure
        core: true
        blurb: "What a timeout tells you, and what it doesn’t."
      - chapter: robust/timeouts-retries-idempotency
        core: true
        blurb: "How long to wait, when to retry, and how to charge only once."
        needs: [physics/partial-failure]
      - exercise: pay-once
      - chapter: robust/metastable-failure
        core: true
        blurb: "Why the outage outlasts its trigger."
        needs: [robust/timeouts-retries-idempotency]
      - exercise: retry-policy
      - drill: nobody-can-open-the-shop
        suggested: true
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
        under: robust/failure-domains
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
        under: operate/error-budgets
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
        suggested: true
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
        suggested: true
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
        suggested: true
  - id: consistency
    title: Time and consistency
    goal: "Say exactly what a read may return, and what that guarantee costs."
    buildsOn: [replication]
    steps:
      - chapter: physics/time-and-order
        under: physics/cap-and-pacelc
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
        blurb: "Follow stolen keys, cut their paths, and evict an intruder."
      - chapter: secure/people-and-agents
        core: true
        new: true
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
        under: secure/people-and-agents
        blurb: "Signing, staged rollouts, and recovery."
        needs: [secure/identity-certificates-zero-trust, operate/progressive-delivery]
  - id: data-and-models
    title: Data and models
    goal: "Commit to a bucket safely, catch wrong data in time, and serve a language model."
    buildsOn: [containment, consensus, transactions]
    steps:
      - chapter: physics/object-storage
        under: physics/transactions-and-sagas
        short: Object storage
        blurb: "Manifests, conditional writes, and group commit."
        needs: [physics/leases-locks-and-fencing, physics/transactions-and-sagas]
      - chapter: robust/silent-corruption
        under: physics/transactions-and-sagas
        short: Silent corruption
        blurb: "Checksums, scrubbing, and jobs that can run twice."
        needs: [physics/replication, physics/object-storage]
      - chapter: robust/serving-language-models
        under: robust/failure-domains
        short: Language models
        blurb: "Count tokens, route to the cache, and stream."
        needs: [robust/overload, robust/caching, robust/failure-domains]
  - id: production
    title: Ready for production
    goal: "Survive the loss of a region, prove it, and bring a whole fleet back."
    buildsOn: [change, consensus, transactions, security]
    steps:
      - chapter: robust/regions-and-recovery
        under: physics/replication
        short: Disaster recovery
        blurb: "RPO, RTO, and restores that really work."
        needs: [physics/replication, robust/failure-domains]
      - chapter: robust/testing
        under: operate/fleet
        blurb: "Fault injection, load tests, and game days."
        needs: [robust/regions-and-recovery, robust/metastable-failure, operate/measuring, physics/consistency-models]
      - chapter: change/architecture-teams
        under: operate/fleet
        blurb: "Splitting a live system, and keeping one maintainable."
        needs: [physics/transactions-and-sagas, change/schema-api-change]
      - drill: a-zone-is-gone
        suggested: true
      - chapter: change/designing-a-service
        under: operate/fleet
        new: true
        blurb: "From a request to a priced, reviewed, one-page design."
        needs: [robust/failure-domains, operate/error-budgets, physics/transactions-and-sagas]
      - drill: you-lead
      - chapter: operate/fleet
        core: true
        blurb: "Case study: 300,000 devices and one cloud."
        needs: [robust/metastable-failure, robust/failure-domains, operate/progressive-delivery]
      - drill: access-points-are-offline
        suggested: true

# Chapters that follow the course and aren't part of it.
appendix:
  - chapter: cases/this-handbook

# The short book's lessons are the core chapters. A bridge ends one lesson and leads into the next. Editions can add or
# hide other lessons, so a bridge shouldn't count them. See docs/contributing/chapters.md.
shortBook:
  parts:
    - title: "Robust: staying up"
      summary: "One server grows into ten cells for 300,000 access points, and things no longer stop together."
      units: [failure, load, containment]
    - title: "Maintainable: living with it"
      summary: "The company gets older, makes promises, and has several teams shipping changes."
      units: [on-call, change]
    - title: "Robust: staying right"
      summary: "We hold orders and money that we can’t lose, and there’s no longer one copy or one clock."
      units: [replication, consistency, consensus, transactions]
    - title: "Secure: deserving trust"
      summary: "We hold other people’s data, and we’ve become worth attacking."
      units: [security]
    - title: One bad Monday
      summary: "Everything goes wrong at once."
      units: [production]
      finale: true
  bridges:
    - from: physics/why-more-than-one-machine
      to: physics/partial-failure
      text: >-
        Those ten cells are years away, so we'll go back and start with the smallest piece: one arrow, and an order for
        a kettle. The shop sends the order to another machine and waits. A tenth of a second goes by, which is a long
        time for a computer, and nothing comes back. The customer is still looking at the screen. What should we tell
        them?
    - from: physics/partial-failure
      to: robust/timeouts-retries-idempotency
      text: >-
        A spare kettle is only an embarrassment. Follow the order one arrow further, though, and it reaches Billing, our
        payment service, where the thing that happens twice is a charge on someone's card. Our whole cure so far is to
        give the order an ID and resend it, which leaves out who remembers the ID, and for how long, and what happens if
        they crash halfway through remembering it. How do you charge a card exactly once?
    - from: robust/timeouts-retries-idempotency
      to: robust/metastable-failure
      text: >-
        Of everything in this lesson, the retry budget is the easiest to skip. Retries are safe now, three of them
        sounds polite, and on an ordinary day you couldn't find the difference on a graph. So let's skip it. We'll take
        a healthy service with a fifth of its capacity to spare, slow it down for ten seconds, and then put everything
        back exactly as it was.
    - from: robust/metastable-failure
      to: operate/queues
      text: >-
        "So it can serve 100, and it only gets 80," says someone from finance, who has been reading over your shoulder.
        "I'd like the rest back." We had better have an answer ready, because the access points are selling, every
        employee who joins the Wi-Fi goes through our login servers, and it's time to order more. At the busiest moment
        of the day, there's enough work for twenty servers. How many would you buy?
    - from: operate/queues
      to: robust/failure-domains
      text: >-
        Fifty servers, three zones, and a reason for every spare. We can lose a whole data center at the peak and still
        be fast. The plan rests on one assumption, so natural that we never wrote it down, which is that when some of
        the servers fail, the others won't. Yet we built all fifty from the same code and gave them the same config.
        What if they all have the same bad day?
    - from: robust/failure-domains
      to: operate/ducks-in-a-row
      figure:
        file: physics/figures/company-staying-up.svg
        caption: A server or a whole cell can fail, and the rest keeps going.
        alt: >-
          Our first server has become a front door that only does a lookup, ten cells, 50 login servers in three zones,
          and a shop. One cell has failed, and nine carry on. The shop calls Orders with a timeout and a retry budget,
          and Billing sends the payment provider an idempotency key.
      text: >-
        That's the company we promised you: 300,000 access points, a front door, and ten cells. From here on, it mostly
        gets older. Suppose that we've done everything right, and a year goes by in which no machine dies, no customer
        sends a poison pill, and the graphs are so flat that we stop looking at them. What breaks first?
    - from: operate/ducks-in-a-row
      to: operate/error-budgets
      text: >-
        Thirty-nine free hours a week won't stay free for long. The product team has a list of features for them, and we
        have a list too, with a six-hour restore at the top. Both lists are reasonable and neither has an end, since
        there's always another feature and a service can always be made a little safer. Left like that, the argument
        goes to the side that had the worse week. How reliable is reliable enough?
    - from: operate/error-budgets
      to: operate/finding-the-cause
      text: >-
        An alert is a very short message. It says that customers are suffering, and how quickly, and then it has nothing
        to add. Back when we had one server, that was enough, because the rest of the story was in the one log. Today, a
        single report from an access point passes through four services, each with its own log, and all four may believe
        that it went well.
    - from: operate/finding-the-cause
      to: operate/on-call-incidents
      text: >-
        You had every advantage this morning. It was a quarter past nine, nothing was actually failing, and a wrong
        guess cost three minutes. Now make it three in the morning, and make it logins, so that people are locked out
        for as long as you're thinking. Add a helpful colleague, and a director who'd like an update.
    - from: operate/on-call-incidents
      to: operate/delivery
      text: >-
        Bob was luckier than he knew. When he went looking for the last change, there was just one. Down the hall, the
        team that runs our shop saves up its work and ships every other Thursday, a hundred changes at a time, because
        deployments are risky and it seems prudent to have fewer of them. If checkout is broken on Friday, they have a
        hundred suspects.
    - from: operate/delivery
      to: operate/progressive-delivery
      text: >-
        In the shop's last step, the pipeline took over watching the graphs, as if that were as easy as copying a file.
        The three people who used to stay until ten could use their judgment. The program that replaced them has only a
        sample of requests, some of which would have failed anyway, and one change in fifty is still bad. How does it
        tell a bad release from bad luck?
    - from: operate/progressive-delivery
      to: physics/replication
      figure:
        file: physics/figures/company-living-with-it.svg
        caption: We added no features, only ways to see the system and change it.
        alt: >-
          The same company, with monitoring and a pipeline. Events feed a 99.9% SLO, which pages two people. A release
          goes from Build to Deploy, and through a canary gate to one cell first.
      text: >-
        Code is the forgiving part of a system. Every version is still in version control, which is why so much of our
        advice has come down to "roll it back." An order is different. It exists because a customer told us something
        once, and if we lose it, there's nothing to rebuild it from. That's why we've kept a standby database since the
        early days. At the moment we thank a customer for her order, does the standby have it?
    - from: physics/replication
      to: physics/cap-and-pacelc
      text: >-
        Five designs, and every one has a bad day. One loses orders, another stalls them, and a third accepts two
        changes that can't both be true. Any engineer who reads such a list starts sketching a sixth, with a smarter
        timeout or one more message, in which both sides keep working while the link is down and no one is ever told
        anything wrong. You may have started already. Before it takes your weekend, let's find out whether it can exist.
    - from: physics/cap-and-pacelc
      to: physics/consensus
      text: >-
        Halve a pool of addresses, and each wing of the hotel can carry on alone. The same trick works for kettles,
        licenses, and anything else you can count. Now try it on the question of which database is the primary. There's
        no half of that to give each side. Somewhere, a few machines will simply have to agree, even though any of them
        may crash and any message may be lost.
    - from: physics/consensus
      to: physics/transactions-and-sagas
      text: >-
        It took terms, votes, and a witness with a good memory, but we've won back two things that our first server gave
        us for nothing: one version of the data, and one order of events. You might expect the trouble to end there. So
        take the most reliable database you can imagine, give Ann $100 of store credit, and put her in front of a slow
        checkout page. She clicks _Buy_ twice.
    - from: physics/transactions-and-sagas
      to: secure/how-a-breach-spreads
      figure:
        file: physics/figures/company-staying-right.svg
        caption: Every copy has a rule for who's right.
        alt: >-
          The same company, with its databases. Orders has a primary, two standbys, a distant replica, and three
          referees. An outbox leads to the warehouse, and a saga to an outside installer.
      text: >-
        Nearly all of our trouble so far has been honest mistakes and bad luck. Luck drops a message or crashes a server
        at the worst moment, but it doesn't go looking for the gap, and it doesn't come back to do it again. Flexcoin's
        attacker did both. Look at our company as that person would, and every arrow we added to get work done becomes a
        way from one machine to the next. If you could break into just one, which would you pick?
    - from: secure/how-a-breach-spreads
      to: secure/people-and-agents
      text: >-
        After all seven defenses, no server leads to Bastion, but every administrator's laptop does. We drew nine boxes
        and left out the people who log in to them, along with their inboxes, their phones, and their reasonable wish to
        get through the morning's messages quickly. Finding a flaw in a server can be hard work. Why wouldn't an
        intruder just ask someone for the key?
    - from: secure/people-and-agents
      to: secure/tenants-personal-data-audit
      text: >-
        A hotel in Hamburg is nearly ready to sign. We tell its manager about the passkeys, the roles that expire, and
        the agent in its sandbox, and she listens politely. She isn't thinking about intruders. Our access points will
        know which floor each of her guests sleeps on, and we plan to keep that in the same tables as a thousand other
        customers' data. "They all have a perfectly good login," she says. "What stops them from seeing mine?"
    - from: secure/tenants-personal-data-audit
      to: operate/fleet
      figure:
        file: physics/figures/company-deserving-trust.svg
        caption: Every check has a second source.
        alt: >-
          The same company, with a border around its cloud. Di, a deployment job, and an agent enter through one gate. A
          second build checks the first, Eva's row stays in the Frankfurt cell, and the erasure log and audit hashes are
          kept outside.
      text: >-
        Until now, you've met problems one at a time, with a title at the top to tell you which one it was. No real
        outage is so considerate. For the finale, we've put a few of our old mistakes back, and added some that take a
        fleet of devices to make. It's Monday morning, all 300,000 access points are connected, and the dashboard is
        green.
  # The last page. A rule is the line of its lesson's summary that starts with `text`.
  rules:
    - chapter: physics/why-more-than-one-machine
      sections: [a-standby]
      text: From outside
    - chapter: physics/partial-failure
      sections: [a-timeout-means-unknown, requests-that-time-out]
      text: A remote call
    - chapter: robust/timeouts-retries-idempotency
      sections: [idempotency-keys, payments-at-another-company]
      text: Send the same key
    - chapter: robust/metastable-failure
      sections: [send-less-a-retry-budget, exponential-backoff]
      text: Backoff and
    - chapter: operate/queues
      sections: [utilization-and-wait-time, draining-a-backlog]
      text: Waits and backlogs
    - chapter: robust/failure-domains
      sections: [a-limit-every-server-shares, why-recovery-took-17-hours]
      text: Redundancy
    - chapter: operate/ducks-in-a-row
      sections: [time-left-and-time-to-fix, limits-you-haven-t-heard-of]
      text: For everything
    - chapter: operate/error-budgets
      sections: [alerting-on-the-burn-rate]
      text: Page on
    - chapter: operate/finding-the-cause
      sections: [compare-slow-with-normal]
      text: Compare bad
    - chapter: operate/on-call-incidents
      sections: [the-first-step-in-an-outage, mitigation, when-the-rollback-doesn-t-help]
      text: Mitigate first
    - chapter: operate/delivery
      sections: [making-deployments-cheap]
      text: Make deployments
    - chapter: operate/progressive-delivery
      sections: [sizing-a-canary, reliable-services-need-bigger-samples]
      text: Size a canary
    - chapter: physics/replication
      sections: [what-a-failover-loses, replication-lag]
      text: A replica is
    - chapter: physics/cap-and-pacelc
      sections: [the-cap-theorem]
      text: During a partition
    - chapter: physics/consensus
      sections: [the-replicated-log, three-servers-or-five]
      text: Any two majorities
    - chapter: physics/transactions-and-sagas
      sections: [write-skew, how-a-database-detects-the-conflict]
      text: A snapshot
    - chapter: secure/how-a-breach-spreads
      sections: [assume-that-one-machine-falls, keys-that-visit, things-that-a-machine-makes]
      text: A machine gives
    - chapter: secure/people-and-agents
      sections: [cloud-roles, temporary-access, emergency-access]
      text: Keep everyday
    - chapter: secure/tenants-personal-data-audit
      sections: [where-the-tenant-id-comes-from]
      text: A tenant ID
    - chapter: operate/fleet
      sections: [counting-people-instead-of-devices, a-green-dashboard]
      text: Count users
  monday:
    - chapter: operate/ducks-in-a-row
      sections: [restore-a-backup]
      text: Restore a backup to an isolated server, and time it.
    - chapter: operate/finding-the-cause
      sections: [group-by-a-field]
      text: >-
        Take your last incident, and name the field that separated the bad requests from the good ones. If you can't
        group by it today, add it to your events.
    - chapter: secure/how-a-breach-spreads
      sections: [assume-that-one-machine-falls]
      text: >-
        Draw the arrows from your build server, including everyone who logged in last month and everything that runs
        what it builds. Count the steps to your customers' data.

# The questions on /summary/. Editions replace them by ID: see docs/reference/leaders.md.
meeting:
  - id: backups
    group: Robust
    startHere: true
    brief: cases/outages-replayed
    check: answers/how-often-should-we-back-up-and-how-do-we-know-that-it-works
    rehearsal: deleted-data
    decision: what-saved-means
  - id: rollouts
    group: Robust
    startHere: true
    brief: change/configuration-rollout
    check: answers/how-big-should-a-canary-be-and-how-long-should-it-run
    decision: blast-radius
  - id: retries
    group: Robust
    brief: robust/metastable-failure
    check: answers/the-cause-is-fixed-but-we-re-still-down-what-now
    rehearsal: checkout
  - id: breaches
    group: Secure
    startHere: true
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
    rehearsal: checkout
    decision: release-freeze
  - id: bill
    group: Maintainable
    brief: operate/queues
    check: answers/the-aws-or-cloud-bill-jumped-what-can-we-safely-cut
    decision: lost-data-center
