"""Registers on majorities (Attiya, Bar-Noy and Dolev), with gossip to repair replicas that missed writes."""
import queue
import threading
from typing import Optional

import gossip
import replica
from client import call
from cluster import MAJORITY, NO_ROUTE, PEERS, SUCCESS, TIMEOUT, Json, Response
from server import serve
from versions import rank

# The number of other nodes that form a majority with this one.
NEEDED = MAJORITY - 1


class NoMajority(Exception):
    pass


def ask_peers(path: str, body: Json) -> list[Json]:
    """Asks all at once, and returns as soon as enough have replied."""
    outcomes: queue.Queue[Optional[Json]] = queue.Queue()

    def ask(peer: int) -> None:
        outcomes.put(call(peer, path, body))

    for peer in PEERS:
        threading.Thread(target=ask, args=(peer,), daemon=True).start()
    replies: list[Json] = []
    for _ in PEERS:
        reply = outcomes.get()
        if reply is not None:
            replies.append(reply)
        if len(replies) >= NEEDED:
            break
    return replies


def ask_majority(path: str, body: Json) -> list[Json]:
    replies = ask_peers(path, body)
    if len(replies) < NEEDED:
        raise NoMajority
    return replies


def newest_entry(key: str) -> Json:
    newest = replica.get(key)
    for entry in ask_majority("/query", {"key": key}):
        if rank(entry["version"]) > rank(newest["version"]):
            newest = entry
    return newest


def spread(key: str, entry: Json) -> None:
    replica.merge({key: entry})
    ask_majority("/merge", {"entries": {key: entry}})


def write(key: str, body: Json) -> Response:
    seen = newest_entry(key)["version"]
    spread(key, replica.write(key, body["value"], seen))
    return SUCCESS


def read(key: str) -> Response:
    entry = newest_entry(key)
    # Otherwise a later read could miss a write that has reached only a minority.
    spread(key, entry)
    return replica.response_with(entry)


def sync_with(peer: int) -> None:
    call(peer, "/merge", {"entries": replica.everything()})


def handle(path: str, body: Json) -> Response:
    if path == "/query":
        return 200, replica.get(body["key"])
    if path == "/merge":
        replica.merge(body["entries"])
        return SUCCESS
    if path == "/state":
        return 200, {"entries": replica.everything()}
    try:
        if path == "/client_write":
            return write(body["key"], body)
        if path.startswith("/client_read/"):
            return read(path.removeprefix("/client_read/"))
    except NoMajority:
        return TIMEOUT
    return NO_ROUTE


def main() -> None:
    replica.load()
    gossip.start(sync_with)
    serve(handle)


if __name__ == "__main__":
    main()
