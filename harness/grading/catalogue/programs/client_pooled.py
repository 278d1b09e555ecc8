"""Requests to other nodes, on connections that stay open."""
import json
from http.client import HTTPConnection, HTTPException
from typing import Optional

from cluster import PEERS, Json

PEER_SECONDS = 0.5

# The connections that no thread is using, by peer and timeout.
idle: dict[tuple[int, float], list[HTTPConnection]] = {}


def call(peer: int, path: str, body: Json, timeout: float = PEER_SECONDS) -> Optional[Json]:
    """Returns None without a response. The peer may have handled the request all the same."""
    pool = idle.setdefault((peer, timeout), [])
    try:
        connection = pool.pop()
    except IndexError:
        connection = HTTPConnection(PEERS[peer].removeprefix("http://"), timeout=timeout)
    try:
        connection.request("POST", path, json.dumps(body).encode(), {"Content-Type": "application/json"})
        reply: Json = json.load(connection.getresponse())
    except (OSError, HTTPException, ValueError):
        # Whatever broke this connection has probably broken the idle ones too.
        connection.close()
        pool.clear()
        return None
    pool.append(connection)
    return reply
