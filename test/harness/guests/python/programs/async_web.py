"""FastAPI on uvicorn, and aiohttp as a client and a server."""
import asyncio
import sys

import aiohttp
import aiohttp.web
import fastapi
import uvicorn

port = int(sys.argv[1])
url = f"http://127.0.0.1:{port}"
api = fastapi.FastAPI()


@api.get("/threaded/{number}")
def threaded(number: int):
    return {"twice": 2 * number}


@api.get("/slow")
async def slow():
    await asyncio.sleep(0.5)


async def echo(request):
    return aiohttp.web.json_response(await request.json())


async def main():
    server = uvicorn.Server(uvicorn.Config(api, port=port, log_level="error"))
    serving = asyncio.create_task(server.serve())
    while not server.started:
        await asyncio.sleep(0.01)
    async with aiohttp.ClientSession() as session:
        for path in "/threaded/4", "/threaded/four", "/missing":
            async with session.get(url + path) as response:
                print(response.status, sorted(await response.json()))
        try:
            await session.get(f"{url}/slow", timeout=aiohttp.ClientTimeout(0.05))
        except asyncio.TimeoutError:
            print("timed out")
    server.should_exit = True
    await serving

    app = aiohttp.web.Application()
    app.router.add_post("/", echo)
    runner = aiohttp.web.AppRunner(app)
    await runner.setup()
    await aiohttp.web.TCPSite(runner, "127.0.0.1", port).start()
    async with aiohttp.ClientSession() as session:
        print(await (await session.post(url, json=[1, "é"])).json())
    await runner.cleanup()
    print("done")


asyncio.run(main())
