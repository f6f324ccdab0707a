"""Checks each device's token, and then connects the device to the MQTT broker."""

import asyncio
import os
import time

MAX_QUEUE = int(os.environ["MAX_QUEUE"])
CHECK_TOKENS = os.environ["CHECK_TOKENS"] == "yes"
queued = 0


async def check_token(connect_packet):
    global queued
    if queued >= MAX_QUEUE:
        return False
    queued += 1
    arrived = time.monotonic()
    async with auth_service:
        await asyncio.sleep(0.04)
    queued -= 1
    print(f"checked a token after {time.monotonic() - arrived:.1f} s, with {queued} queued", flush=True)
    # The password is the packet's last field, after its length.
    return connect_packet.endswith(b"\x00\x05valid")


async def forward(reader, writer):
    try:
        while data := await reader.read(4096):
            writer.write(data)
    except ConnectionError:
        pass  # The other side left, so close this one too.
    writer.close()


async def serve(reader, writer):
    try:
        connect_packet = await reader.read(4096)
        if not CHECK_TOKENS or await check_token(connect_packet):
            broker_reader, broker_writer = await asyncio.open_connection("broker", 1883)
            broker_writer.write(connect_packet)
            await asyncio.gather(forward(reader, broker_writer), forward(broker_reader, writer))
    except ConnectionError as error:
        print(error, flush=True)
    writer.close()


async def main():
    global auth_service
    auth_service = asyncio.Lock()
    server = await asyncio.start_server(serve, "gateway", 1883)
    await server.serve_forever()


asyncio.run(main())
