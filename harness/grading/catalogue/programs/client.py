"""Requests to other nodes, each on a new connection."""
import json
from http.client import HTTPConnection, HTTPException
from typing import Optional

from cluster import PEERS, Json

PEER_SECONDS = 0.5


def call(peer: int, path: str, body: Json, timeout: float = PEER_SECONDS) -> Optional[Json]:
    """Returns None without a response. The peer may have handled the request all the same."""
    connection = HTTPConnection(PEERS[peer].removeprefix("http://"), timeout=timeout)
    try:
        connection.request("POST", path, json.dumps(body).encode(), {"Content-Type": "application/json"})
        reply: Json = json.load(connection.getresponse())
        return reply
    except (OSError, HTTPException, ValueError):
        return None
    finally:
        connection.close()
