"""Stands in for another team's service, which checks 25 tokens per second."""

import asyncio
from pathlib import Path

busy = asyncio.Lock()


async def check_token(name, token):
    async with busy:
        await asyncio.sleep(0.04)
    return token == f"token-{name}" and name not in Path("/etc/revoked").read_text().split()
