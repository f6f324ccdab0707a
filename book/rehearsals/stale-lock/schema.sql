-- `token` is the number of the lease that its worker held.
CREATE TABLE ledger (
  payout text NOT NULL,
  worker text,
  token bigint,
  posted_at timestamptz NOT NULL DEFAULT now()
);

-- Stands in for the bank, which pays each new row at once, and never takes a payment back.
CREATE SCHEMA bank;
CREATE TABLE bank.payments (payout text NOT NULL);
CREATE FUNCTION bank.pay() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
BEGIN
  INSERT INTO bank.payments VALUES (NEW.payout);
  RETURN NULL;
END $$;
CREATE TRIGGER pay AFTER INSERT ON ledger FOR EACH ROW EXECUTE FUNCTION bank.pay();

-- The number of batches that each worker has posted, for the dashboard.
CREATE TABLE workers (name text PRIMARY KEY, batches bigint NOT NULL DEFAULT 0);
INSERT INTO workers VALUES ('worker1'), ('worker2');

CREATE ROLE worker1 LOGIN;
CREATE ROLE worker2 LOGIN;
GRANT SELECT, INSERT, UPDATE ON ledger, workers TO worker1, worker2;
