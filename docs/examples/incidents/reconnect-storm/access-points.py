"""80 access points. Their firmware waits one second for a connection, and retries with no backoff."""

import asyncio
import random


def build_connect_packet(name):
    mqtt, *login = (bytes([0, len(text)]) + text.encode() for text in ["MQTT", name, "ap", "valid"])
    # Version 3.1.1, with a user name, a password, a clean session, and no keepalive.
    body = mqtt + b"\x04\xc2\x00\x00" + b"".join(login)
    return bytes([0x10, len(body)]) + body


async def stay_connected(name, has_connected):
    while True:
        writer = None
        try:
            reader, writer = await asyncio.open_connection("gateway", 1883)
            writer.write(build_connect_packet(name))
            if await asyncio.wait_for(reader.read(4), timeout=1):
                has_connected.set()
                await reader.read()
        except (OSError, asyncio.TimeoutError):
            pass  # Try again.
        if writer:
            writer.close()
        await asyncio.sleep(random.uniform(0.1, 0.3))


async def main():
    devices = []
    # Customers plugged them in one at a time, so the gateway has never had to take them all at once.
    for number in range(80):
        has_connected = asyncio.Event()
        devices.append(asyncio.create_task(stay_connected(f"ap-{number}", has_connected)))
        await has_connected.wait()
    await asyncio.gather(*devices)


asyncio.run(main())
