"""Checks each device's token, and then connects the device to the MQTT broker."""

import asyncio
import os
import time

from token_service import check_token

MAX_QUEUE = int(os.environ["MAX_QUEUE"])
CHECK_TOKENS = os.environ["CHECK_TOKENS"] == "yes"
CACHE_DENIALS_SECONDS = int(os.environ["CACHE_DENIALS_SECONDS"])
queued = 0
denied_until = {}


def read_login(connect_packet):
    """Returns the user name and the password, which are the last of the packet's length-prefixed fields."""
    fields, rest = ["", ""], connect_packet[12:]
    while rest:
        end = 2 + int.from_bytes(rest[:2], "big")
        fields.append(rest[2:end].decode(errors="replace"))
        rest = rest[end:]
    return fields[-2:]


async def admit(name, token):
    global queued
    arrived = time.monotonic()
    if arrived < denied_until.get((name, token), 0):
        return False
    if queued >= MAX_QUEUE:
        print(f"{name}: rejected, because the queue is full", flush=True)
        return False
    queued += 1
    is_valid = await check_token(name, token)
    queued -= 1
    if not is_valid:
        denied_until[name, token] = time.monotonic() + CACHE_DENIALS_SECONDS
    result = "accepted" if is_valid else "denied"
    print(f"{name}: token {result} after {time.monotonic() - arrived:.1f} s, with {queued} queued", flush=True)
    return is_valid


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
        if connect_packet and (not CHECK_TOKENS or await admit(*read_login(connect_packet))):
            broker_reader, broker_writer = await asyncio.open_connection("broker", 1883)
            broker_writer.write(connect_packet)
            await asyncio.gather(forward(reader, broker_writer), forward(broker_reader, writer))
    except OSError as error:
        print(error, flush=True)
    writer.close()


async def main():
    server = await asyncio.start_server(serve, "0.0.0.0", 1883)
    await server.serve_forever()


asyncio.run(main())
