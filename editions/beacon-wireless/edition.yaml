# An example edition for a fictional maker of cloud-managed access points, with two regions and 40,000 devices.

title: Beacon Wireless Handbook
owner: Platform group
base: fieldbook

rings:
  ready for production: paved road
  trial: pilot
  assess: reading list
  hold: don't adopt

pages:
  - add: operate/two-regions
    after: operate/fleet
    why: We run two regions, and each has to be able to handle the full load.
  - hide: physics/consistency-models
    why: We use an off-the-shelf database, and our engineers can read this chapter in the original handbook.
    pin: 22c557ccb2cf

course:
  why: New engineers join the on-call rotation in their second week.
  units:
    - id: first-week
      title: Your first week
      goal: Learn how our fleet fails, and take the pager.
      before: failure
      steps:
        - chapter: operate/fleet
        - chapter: operate/two-regions
          needs: [operate/fleet]
        - chapter: operate/on-call-incidents
        - drill: access-points-are-offline
  remove:
    - lab: viewstamped-replication

blocks:
  - after: operate/fleet#the-reconnect-storm
    why: These are the numbers for our gateway.
    text: |
      Each of our regions has 20,000 devices and a gateway that accepts 100 connections per second. Its queue holds
      2,000 connections, or **20 s** of work, but access points time out after 10 s.
    pin: 9b67993f63e4
  - replace: operate/ducks-in-a-row#b-c60d6614ba28
    why: We track the answers in our service catalog.
    text: |
      For each item, record the evidence and its date in the service catalog. If the evidence is older than the item
      allows, the answer is unknown, not yes.
    pin: c60d6614ba28
  - hide: operate/fleet#b-d81124bd951c
    why: Our readers know who we are.
    pin: d81124bd951c

claims:
  - claim: twenty-hard-dependencies
    why: The config service had 35 dependencies at its last review.
    description: A service that needs 35 dependencies, each up 99.9% of the time, is up 96.6% of the time.
    parameters:
      dependencies: 35
    expect:
      value: 96.5588
      formula: 0.999^35
    pin: f1d470113185
  - claim: short-queue-brings-the-fleet-back
    why: This models one of our regions with the gateway's default queue.
    parameters:
      devices: 20000
      connectionsPerSecond: 100
      queueSeconds: 20
    pin: dfb9b47aab5c
  - claim: half-a-lifetime-of-grace
    why: Our tokens last four hours, and our longest partition from the issuer so far was 90 minutes.
    description: If tokens last 240 minutes and are renewed halfway through, no device loses access when the issuer is unreachable for 90 minutes.
    parameters:
      lifetimeMinutes: 240
      partitionMinutes: 90
    pin: 1fa56c3dea83

ownClaims:
  - id: one-region-carries-both
    experiment: reconnect-storm
    description: When 20,000 devices fail over to a gateway with a 5 s queue that accepts 100 connections per second, they all reconnect within 10% of the ideal time, plus one timeout.
    parameters:
      devices: 20000
      connectionsPerSecond: 100
      queueSeconds: 5
    expect:
      holds: nearIdeal
      seeds: 30
    control:
      label: With the default queue
      description: Devices time out in the queue, and the gateway wastes its capacity on abandoned connections.
      parameters:
        devices: 20000
        connectionsPerSecond: 100
        queueSeconds: 20
      expect:
        violated: nearIdeal
        seeds: 30
        atLeast: 30
    knobs: [queueSeconds, connectionsPerSecond, devices]
    sources: [beacon-2026]
    leavesOut: The region's own devices stay connected and add no load in this model.
    breaksWhen: The gateway doesn't reject connections when its queue is full.

terms:
  - replace: fallback
    why: Our definition mentions the site cache.
    pin: 804a9d7a9114
