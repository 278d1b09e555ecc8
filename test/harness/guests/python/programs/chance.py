"""Prints everything that differs between two real runs."""
import asyncio
import datetime
import os
import random
import secrets
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor, as_completed, wait


class Peer:
    def __init__(self, number):
        self.number = number


async def finish_together():
    done, _ = await asyncio.wait([asyncio.create_task(asyncio.sleep(0, number)) for number in range(20)])
    return [task.result() for task in done]


print("random", random.random())
print("generator", random.Random().random(), random.SystemRandom().random())
print("bytes", os.urandom(8), secrets.token_hex())
print("uuid", uuid.uuid4(), uuid.uuid1())
time.sleep(1)
print("clocks", time.time_ns(), time.monotonic(), time.process_time(), datetime.datetime.now(), time.ctime())
go, woken = threading.Event(), []
with ThreadPoolExecutor(20) as pool:
    futures = [pool.submit(lambda number: (go.wait(), woken.append(number), number)[2], one) for one in range(20)]
    go.set()
    wait(futures)
print("threads", woken, [future.result() for future in as_completed(futures)])
print(list(set("abcdefgh")), [peer.number for peer in {Peer(number) for number in range(20)}])
print(asyncio.run(finish_together()), os.getpid(), threading.get_ident())
