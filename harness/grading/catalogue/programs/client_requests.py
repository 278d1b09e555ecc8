"""Requests to other nodes, with the Requests package."""
from typing import Optional

import requests

from cluster import PEERS, Json

PEER_SECONDS = 0.5


def call(peer: int, path: str, body: Json, timeout: float = PEER_SECONDS) -> Optional[Json]:
    """Returns None without a response. The peer may have handled the request all the same."""
    try:
        reply: Json = requests.post(PEERS[peer] + path, json=body, timeout=timeout).json()
        return reply
    except (requests.RequestException, ValueError):
        return None
