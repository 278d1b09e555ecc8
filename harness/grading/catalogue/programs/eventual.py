"""An eventually consistent store. Nodes send each other all their entries, and the newest version wins."""
import gossip
import replica
from client import call
from cluster import NO_ROUTE, SUCCESS, Json, Response
from server import serve


def update(body: Json) -> Response:
    """A deletion has no value. Its entry stays, so that older values cannot come back."""
    replica.write(body["key"], body.get("value"))
    return SUCCESS


def sync_with(peer: int) -> None:
    call(peer, "/merge", {"entries": replica.everything()})


def handle(path: str, body: Json) -> Response:
    if path.startswith("/get/"):
        return replica.response_with(replica.get(path.removeprefix("/get/")))
    if path in ("/put", "/delete"):
        return update(body)
    if path == "/merge":
        replica.merge(body["entries"])
        return SUCCESS
    if path == "/state":
        return 200, {"entries": replica.everything()}
    return NO_ROUTE


def main() -> None:
    replica.load()
    gossip.start(sync_with)
    serve(handle)


if __name__ == "__main__":
    main()
