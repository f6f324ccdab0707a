# Six example services. The company and its records are fictional, and each record is marked as generated.

title: Beacon Wireless services

services:
  config:
    has: [data, tenants, devices, certificates]
  gateway:
    has: [devices, certificates]
    certificates: [gateway.pem]
  payments:
    has: [data, money, tenants, certificates]
  radius:
    has: [tenants, devices, certificates]
  telemetry:
    has: [data, tenants]
  firmware:
    has: [data, devices, certificates]

files:
  - catalogue.yaml
  - alerts.yaml
  - objectives.yaml
  - manifests.yaml

items:
  - drop: capacity-is-written-down
    why: The platform team owns a single capacity plan for all services.
  - reword: return-was-timed
    description: We've tested reconnecting all 20,000 access points in a region.
  - add: secure/supply-chain-firmware-updates#nobody-signs-alone
    validDays: 183
    for: devices
    loses: data
    do: Require two people to sign each release.
    ask: Could one person push software to every device?
  - add: works-from-the-other-region
    description: The service ran from the other region for an hour this quarter.
    evidence: The date and who observed the test.
    validDays: 92
    loses: service
    do: Run it from the other region for an hour.
    ask: If a region goes down, what do our customers notice?
