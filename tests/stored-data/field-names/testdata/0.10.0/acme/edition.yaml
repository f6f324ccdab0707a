title: Acme's handbook
owner: Platform
base: fieldbook
claims:
  - claim: twenty-hard-dependencies
    why: Our service has 35 dependencies.
    says: A service that needs 35 dependencies is up 96.6% of the time.
    controlSays: With fallbacks, it's up 99.9% of the time.
    parameters: { dependencies: 35 }
    expect: { value: 96.5588, formula: 0.999^35 }
    pin: f1d470113185
ownClaims:
  - id: a-short-queue-works
    experiment: reconnect-storm
    says: With a short queue, devices reconnect in time.
    parameters: { devices: 2000, connectionsPerSecond: 100, queueSeconds: 5 }
    expect: { holds: nearIdeal, seeds: 3 }
    control:
      label: With a long queue
      says: Devices time out in the queue.
      parameters: { devices: 5000, connectionsPerSecond: 100, queueSeconds: 20 }
      expect: { violated: nearIdeal, seeds: 3 }
    leavesOut: The network.
    breaksWhen: The queue is unbounded.
