"""FastAPI with middleware, and aiohttp. It copies each write once. The comments name lines for the test."""
import asyncio
import contextlib
import sys

import aiohttp
import uvicorn
from fastapi import FastAPI

app, values = FastAPI(), {}


async def call(url, body):
    async with aiohttp.ClientSession() as session:
        with contextlib.suppress(aiohttp.ClientError):  # catches
            await session.post(url, json=body)  # sends


def look_up(key):
    return values.get(key)  # produces


@app.middleware("http")
async def pass_on(request, handle):
    return await handle(request)


@app.get("/get/{key}")
def get(key):
    return {"value": look_up(key)}  # responds


@app.post("/{route}")
async def put(route, body: dict):
    values[body["key"]] = body["value"]
    peers = sys.argv[2].split(",") if route == "put" else []
    await asyncio.gather(*(call(f"http://{peer}/copy", body) for peer in peers))  # calls
    return {}


uvicorn.run(app, port=int(sys.argv[1]))
