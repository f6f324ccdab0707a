"""Moves payouts from the queue in Redis to the ledger in PostgreSQL, while this host holds the lock."""
import logging
import signal
import socket
import threading
from pathlib import Path

import psycopg
from redis import Redis

HOST = socket.gethostname()
LOCK, QUEUE, TOKEN = "payouts:lock", "payouts:queue", "payouts:token"
LEASE_SECONDS = 4 * 3600  # Long enough for the month-end batch.
SPOOL = Path("/var/lib/payouts/spool")
LEDGER = f"host=db dbname=postgres user={HOST} connect_timeout=2 options='-c lock_timeout=1s'"

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
redis = Redis("redis", socket_timeout=2, decode_responses=True)
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def set_lease(seconds):
    """Sets the lock's TTL, and returns whether this host holds it. A TTL of 0 releases it."""
    script = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('EXPIRE', KEYS[1], ARGV[2])"
    return bool(redis.eval(script, 1, LOCK, HOST, seconds))


def connect():
    """Waits for the ledger, so that a database restart doesn't fail a batch."""
    while True:
        try:
            return psycopg.connect(LEDGER)
        except psycopg.OperationalError as error:
            logging.warning("Can't connect to the ledger: %s", error)
            if stopping.wait(1):
                raise


def post(payouts, token):
    """Writes a batch in one transaction, and returns whether it committed."""
    try:
        with connect() as db:
            db.execute("UPDATE workers SET batches = batches + 1 WHERE name = %s", [HOST])
            db.execute(
                "INSERT INTO ledger (payout, worker, token) SELECT unnest(%s::text[]), %s, %s ON CONFLICT DO NOTHING",
                [payouts, HOST, token],
            )
    except psycopg.Error as error:
        logging.warning("Couldn't post a batch of %d: %s", len(payouts), error)
        return False
    logging.info("Posted a batch of %d with token %d", len(payouts), token)
    return True


def process_batch(token):
    spooled = SPOOL.read_text().split() if SPOOL.exists() else []
    queued = redis.lrange(QUEUE, 0, 499)
    if not spooled and not queued:
        return
    if post(spooled + queued, token):
        SPOOL.unlink(missing_ok=True)
    elif set_lease(LEASE_SECONDS):
        # Redis has little memory, so a backlog waits on disk instead.
        with SPOOL.open("a") as spool:
            spool.writelines(f"{payout}\n" for payout in queued)
        logging.warning("%s now has %d payouts", SPOOL, len(spooled + queued))
    else:
        return  # The batch is still in the queue, for the new holder.
    with redis.pipeline() as pipeline:
        for payout in queued:
            pipeline.lrem(QUEUE, 1, payout)
        pipeline.execute()


logging.info("Waiting for %s", LOCK)
while not stopping.wait(0.2):
    # The lock names a host, so a worker that crashes gets it back when it restarts.
    if not redis.set(LOCK, HOST, nx=True, ex=LEASE_SECONDS) and not set_lease(LEASE_SECONDS):
        continue
    token = redis.incr(TOKEN)
    logging.info("Acquired the lock, with token %d", token)
    while not stopping.wait(0.1) and set_lease(LEASE_SECONDS):
        process_batch(token)
    logging.info("No longer posting payouts")
    stopping.wait(2)  # Gives the other worker the first chance at the lock.
set_lease(0)
