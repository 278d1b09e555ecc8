"""A causally consistent store. Nodes pass on updates, and apply each only after its causes.

An update's vector clock counts the updates of each node that it depends on, itself included.
"""
import threading
from typing import Any

import gossip
import journal
from client import call
from cluster import ME, NO_ROUTE, NOT_FOUND, SUCCESS, Json, Response
from server import serve

Clock = dict[str, int]

lock = threading.Lock()
clock: Clock = {}
# The updates that this node has applied, causes first.
history: list[Json] = []
# The winning update of each key.
winners: dict[str, Json] = {}
# The clock that each peer last reported.
peer_clocks: dict[int, Clock] = {}


def rank(update: Json) -> Any:
    """A total order in which every update comes after its causes."""
    return sum(update["clock"].values()), update["origin"]


def apply(update: Json) -> None:
    history.append(update)
    clock[update["origin"]] = update["clock"][update["origin"]]
    key = update["key"]
    if key not in winners or rank(update) > rank(winners[key]):
        winners[key] = update


def store(update: Json) -> None:
    journal.save(update)
    apply(update)


def is_covered(update: Json, by: Clock) -> bool:
    return bool(update["clock"][update["origin"]] <= by.get(update["origin"], 0))


def is_ready(update: Json) -> bool:
    causes = {**update["clock"], update["origin"]: update["clock"][update["origin"]] - 1}
    return all(count <= clock.get(origin, 0) for origin, count in causes.items())


def receive(updates: list[Json]) -> None:
    """An update that comes too early is dropped. It will be sent again."""
    for update in updates:
        if not is_covered(update, clock) and is_ready(update):
            store(update)


def write(body: Json) -> Response:
    origin = str(ME)
    with lock:
        stamp = {**clock, origin: clock.get(origin, 0) + 1}
        store({"origin": origin, "clock": stamp, "key": body["key"], "value": body.get("value")})
    return SUCCESS


def read(key: str) -> Response:
    with lock:
        value = winners[key]["value"] if key in winners else None
    return NOT_FOUND if value is None else (200, {"value": value})


def missing_from(other: Clock) -> list[Json]:
    with lock:
        return [update for update in history if not is_covered(update, other)]


def sync_with(peer: int) -> None:
    reply = call(peer, "/updates", {"updates": missing_from(peer_clocks.get(peer, {}))})
    if reply is not None:
        peer_clocks[peer] = reply["clock"]


def handle(path: str, body: Json) -> Response:
    if path.startswith("/get/"):
        return read(path.removeprefix("/get/"))
    if path in ("/put", "/delete"):
        return write(body)
    if path == "/updates":
        with lock:
            receive(body["updates"])
            return 200, {"clock": dict(clock)}
    if path == "/state":
        with lock:
            return 200, {"clock": dict(clock)}
    return NO_ROUTE


def main() -> None:
    for update in journal.load():
        apply(update)
    gossip.start(sync_with)
    serve(handle)


if __name__ == "__main__":
    main()
