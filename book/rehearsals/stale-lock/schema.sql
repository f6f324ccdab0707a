-- The bank pays every row. `token` is the number of the lease that its worker held.
CREATE TABLE ledger (
  payout text NOT NULL,
  worker text,
  token bigint,
  posted_at timestamptz NOT NULL DEFAULT now()
);

-- The number of batches that each worker has posted, for the dashboard.
CREATE TABLE workers (name text PRIMARY KEY, batches bigint NOT NULL DEFAULT 0);
INSERT INTO workers VALUES ('worker1'), ('worker2');

CREATE ROLE worker1 LOGIN;
CREATE ROLE worker2 LOGIN;
GRANT SELECT, INSERT, UPDATE ON ledger, workers TO worker1, worker2;
