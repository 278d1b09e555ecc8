"""This node's copy of the data: the newest entry of each key. An entry is a value and its version."""
import threading
from typing import Any

import journal
from cluster import NOT_FOUND, Json, Response
from versions import UNWRITTEN, Version, rank, successor

lock = threading.RLock()
entries: dict[str, Json] = {}


def load() -> None:
    for record in journal.load():
        entries[record["key"]] = record["entry"]


def get(key: str) -> Json:
    with lock:
        return entries.get(key, {"value": None, "version": UNWRITTEN})


def everything() -> dict[str, Json]:
    with lock:
        return dict(entries)


def store(key: str, entry: Json) -> None:
    journal.save({"key": key, "entry": entry})
    entries[key] = entry


def merge(received: dict[str, Json]) -> None:
    with lock:
        for key, entry in received.items():
            if rank(entry["version"]) > rank(get(key)["version"]):
                store(key, entry)


def write(key: str, value: Any, seen: Version = UNWRITTEN) -> Json:
    """Supersedes both `seen` and this node's entry. No version is used twice, even after a crash."""
    with lock:
        newest = max(seen, get(key)["version"], key=rank)
        entry = {"value": value, "version": successor(newest)}
        store(key, entry)
        return entry


def response_with(entry: Json) -> Response:
    return NOT_FOUND if entry["value"] is None else (200, {"value": entry["value"]})
