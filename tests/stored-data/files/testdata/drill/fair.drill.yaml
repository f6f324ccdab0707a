drill: The shop isn't responding.
graph: shop.yaml
ends: 24 min

faults:
  no-index: { slow: database, factor: 20, at: 4 min, for: 3 h, description: a query without an index }
  new-products: { cache-flush: database, at: 4 min }

changes:
  - { at: "1:20", service: database, kind: config, what: Raised the connection limit, who: Tom }
  - { at: "3:04", service: shop, kind: deploy, what: Deployed version 97, who: Ines, causes: [no-index] }
  - { at: "3:05", service: shop, flag: free-shipping, what: Turned on free-shipping, who: Sam }

logs:
  - {
      service: database,
      level: warn,
      during: no-index,
      text: "slow query: full scan of products by season",
      giveaway: true,
    }

hard:
  changes: [{ at: "3:03", service: database, kind: config, what: Halved the buffer pool, who: Tom }]
  falseLead: The buffer pool change looked risky, but the database was fine until version 97 went out.
