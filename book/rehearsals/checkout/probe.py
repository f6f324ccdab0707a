"""Measures the time that this machine adds to one checkout, without using anything that the player can change.

A checkout wakes a process about a dozen times, and each one does a little work. This does the same.
"""
import json
import time

WAKEUPS = 12
SLEEP_SECONDS = 0.02

start = time.monotonic()
while True:
    for _ in range(WAKEUPS):
        time.sleep(SLEEP_SECONDS)
        sum(range(20_000))
    end = time.monotonic()
    print(json.dumps({"kind": "delay", "at": end, "seconds": end - start - WAKEUPS * SLEEP_SECONDS}), flush=True)
    start = end
