"""A grow-only counter. Each node adds to its own share, and nodes merge shares by their maximum."""
import threading

import gossip
import journal
from client import call
from cluster import ME, NO_ROUTE, SUCCESS, Json, Response
from server import serve

lock = threading.Lock()
shares: dict[str, int] = {}


def store(owner: str, share: int) -> None:
    journal.save({"owner": owner, "share": share})
    shares[owner] = share


def increment(amount: int) -> Response:
    with lock:
        owner = str(ME)
        store(owner, shares.get(owner, 0) + amount)
    return SUCCESS


def merge(received: dict[str, int]) -> None:
    with lock:
        for owner, share in received.items():
            if share > shares.get(owner, 0):
                store(owner, share)


def all_shares() -> dict[str, int]:
    with lock:
        return dict(shares)


def sync_with(peer: int) -> None:
    call(peer, "/merge", {"shares": all_shares()})


def handle(path: str, body: Json) -> Response:
    if path == "/value":
        return 200, {"value": sum(all_shares().values())}
    if path == "/increment":
        return increment(body.get("amount", 1))
    if path == "/merge":
        merge(body["shares"])
        return SUCCESS
    if path == "/state":
        return 200, {"shares": all_shares()}
    return NO_ROUTE


def main() -> None:
    for record in journal.load():
        shares[record["owner"]] = record["share"]
    gossip.start(sync_with)
    serve(handle)


if __name__ == "__main__":
    main()
