"""120 access points. Their firmware waits one second for a connection, and retries with no backoff."""

import asyncio
import random


def encode(*texts):
    return b"".join(bytes([0, len(text)]) + text.encode() for text in texts)


def build_packet(kind, body):
    return bytes([kind, len(body)]) + body


async def run_session(name, reader, writer):
    # MQTT 3.1.1's CONNECT, with a user name, a password, a clean session, and no keepalive.
    writer.write(build_packet(0x10, encode("MQTT") + b"\x04\xc2\x00\x00" + encode(name, name, f"token-{name}")))
    await asyncio.wait_for(reader.readexactly(4), timeout=1)
    # A heartbeat at QoS 1 is acknowledged, so a device notices a dead connection within three seconds.
    while True:
        writer.write(build_packet(0x32, encode("online") + b"\x00\x01" + name.encode()))
        await asyncio.wait_for(reader.readexactly(4), timeout=2)
        await asyncio.sleep(1)


async def stay_connected(name):
    while True:
        writer = None
        try:
            reader, writer = await asyncio.wait_for(asyncio.open_connection("gateway", 1883), timeout=1)
            gateway_is_up.set()
            await run_session(name, reader, writer)
        except (OSError, EOFError, asyncio.TimeoutError):
            pass  # Try again.
        if writer:
            writer.close()
        await asyncio.sleep(random.uniform(0.1, 0.3))


async def main():
    global gateway_is_up
    gateway_is_up = asyncio.Event()
    devices = []
    # Customers plugged them in one at a time, so the gateway has never had to take them all at once.
    for number in range(1, 121):
        devices.append(asyncio.create_task(stay_connected(f"ap-{number}")))
        await gateway_is_up.wait()
        await asyncio.sleep(0.045)
    await asyncio.gather(*devices)


asyncio.run(main())
