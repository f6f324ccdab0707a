"""The customers and the payment provider, which the player can't change.

Each line of input changes some settings. Each line of output is an event, for the grade. Both sides run in one process,
so that the order of the events shows whether a card was charged before its order was confirmed.
"""
import asyncio
import json
import random
import re
import socket
import statistics
import sys
import time
from collections import Counter, OrderedDict

SHIPPING = {"US": 400, "CA": 900, "GB": 1200}
LOAD_BALANCER = socket.gethostbyname("lb")
LOG_SECONDS = 2
MAX_IDEMPOTENCY_KEYS = 50_000

settings = {"rate": 0}
next_order = 0
stalled_until = 0
idempotency_keys = OrderedDict()

# The measurements for the next line of the log.
counts, waits, payment_waits = Counter(), [], []


def report(kind, **event):
    print(json.dumps({"kind": kind, **event}), flush=True)


async def charge(ref, cents, key):
    start = time.monotonic()
    await asyncio.sleep(max(0, stalled_until - start) + settings["paymentSeconds"])
    payment_waits.append(time.monotonic() - start)
    if key in idempotency_keys:
        return
    if key is not None:
        idempotency_keys[key] = True
    if len(idempotency_keys) > MAX_IDEMPOTENCY_KEYS:
        idempotency_keys.popitem(last=False)
    report("charge", ref=ref, cents=cents)


async def serve_payment(reader, writer):
    try:
        head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1")
        request = re.match(r"POST /charge/([^/ ]+)/([0-9]{1,9}) ", head)
        key = re.search(r"(?im)^Idempotency-Key: *(\S+)", head)
        if request:
            await charge(request[1], int(request[2]), key and key[1])
        writer.write(b"HTTP/1.0 200 OK\r\n\r\n" if request else b"HTTP/1.0 404 Not Found\r\n\r\n")
    except (OSError, EOFError, asyncio.LimitOverrunError):
        pass  # The caller didn't send a whole request.
    finally:
        writer.close()


async def post(body):
    """Returns None for a success, or an error such as "HTTP 503"."""
    loop = asyncio.get_running_loop()
    request = f"POST /checkout HTTP/1.0\r\nHost: shop\r\nContent-Length: {len(body)}\r\n\r\n{body}"
    with socket.socket() as connection:
        connection.setblocking(False)
        await loop.sock_connect(connection, (LOAD_BALANCER, 80))
        await loop.sock_sendall(connection, request.encode())
        response = (await loop.sock_recv(connection, 4096)).decode("latin-1")
    status = re.match(r"HTTP/\S+ ([0-9]{3})", response)
    if status is None:
        return "no response"
    if status[1].startswith("2"):
        return None
    database_error = re.search(r"ERROR: [ -~]{1,200}", response)
    return f"HTTP {status[1]}" + (f" {database_error[0]}" if database_error else "")


async def send(order):
    try:
        return await asyncio.wait_for(post(json.dumps(order)), settings["timeoutSeconds"])
    except asyncio.TimeoutError:
        return "timed out"
    except OSError:
        return "connection failed"


async def check_out(number):
    order = {
        "ref": f"web{number}",
        # The number of customers is prime, so everyone orders once before anyone orders again.
        "customer": number * 97 % settings["customers"],
        "cents": random.randrange(1000, 10000),
        "country": random.choice(["US", "US", "CA", "GB"]),
        "coupon": random.choice(["SPRING", None, None, None]),
    }
    quote = order["cents"] + SHIPPING[order["country"]] - (200 if order["coupon"] else 0)
    counts["customers"] += 1
    for attempt in range(1, settings["maxAttempts"] + 1):
        start = time.monotonic()
        counts["attempts"] += 1
        error = await send(order)
        end = time.monotonic()
        result = {"startedAt": start, "endedAt": end, **({"error": error} if error else {})}
        report("attempt", order=number, customer=order["customer"], cents=quote, attempt=attempt, **result)
        waits.append(end - start)
        counts[{None: "ok", "timed out": "timeouts"}.get(error, "errors")] += 1
        if error is None:
            return
        await asyncio.sleep(settings["backoffSeconds"] * random.uniform(0.5, 1))


async def send_customers():
    """Customers arrive on schedule, whatever happened to the others. If this machine freezes, they don't pile up."""
    global next_order
    tasks = set()
    due = time.monotonic()
    while True:
        interval = 1 / settings["rate"] if settings["rate"] else 0.05
        due = max(due + interval, time.monotonic() - 0.25)
        await asyncio.sleep(due - time.monotonic())
        if settings["rate"]:
            task = asyncio.create_task(check_out(next_order))
            tasks.add(task)
            task.add_done_callback(tasks.discard)
            next_order += 1


async def write_log():
    while True:
        await asyncio.sleep(LOG_SECONDS)
        fields = [f"{key}={counts[key]}" for key in ("customers", "attempts", "ok", "timeouts", "errors")]
        for key, times in ("wait", waits), ("payment", payment_waits):
            fields.append(f"{key}={statistics.mean(times):.2f}s" if times else f"{key}=-")
        with open("/var/log/shop.log", "a") as log:
            print(time.strftime("%T"), *fields, file=log)
        for measurements in counts, waits, payment_waits:
            measurements.clear()


async def read_settings():
    global stalled_until
    lines = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    async for line in lines:
        settings.update(json.loads(line))
        if "stallSeconds" in settings:
            stalled_until = time.monotonic() + settings.pop("stallSeconds")
        report("applied", nextOrder=next_order)


async def main():
    async with await asyncio.start_server(serve_payment, "payments", 5702, backlog=512):
        await asyncio.gather(read_settings(), send_customers(), write_log())


asyncio.run(main())
