"""Synchronises with the other nodes in the background."""
import threading
import time
from typing import Callable

from cluster import PEERS

GOSSIP_SECONDS = 1.0


def start(sync_with: Callable[[int], None]) -> None:
    """Each peer has its own thread, so one that is silent does not delay the others."""
    for peer in PEERS:
        threading.Thread(target=repeat, args=(sync_with, [peer]), daemon=True).start()


def repeat(sync_with: Callable[[int], None], peers: list[int]) -> None:
    while True:
        time.sleep(GOSSIP_SECONDS)
        for peer in peers:
            sync_with(peer)
