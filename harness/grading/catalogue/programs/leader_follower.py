"""A leader that copies its log to followers, with failover as in Viewstamped Replication.

Each epoch belongs to one node. To take over, that node has a majority promise to ignore earlier epochs,
and adopts the best of their logs. Reads go through the log. One lock guards all state.
"""
import threading
import time
from typing import Any, Callable, Optional

import journal
from client import call
from cluster import MAJORITY, ME, NO_ROUTE, PEERS, SIZE, TIMEOUT, Json, Response
from machine import command_of, execute, is_command
from server import serve

FAILOVER_SECONDS = 0.8
HEARTBEAT_SECONDS = 0.1
TICK_SECONDS = 0.02
COMMIT_SECONDS = 2.0


class Node:
    def __init__(self) -> None:
        self.epoch = 0
        # The log is a prefix of the log of this epoch's leader.
        self.log_epoch = 0
        self.role = "follower"
        self.leader: Optional[int] = None
        self.takeover_time = 0.0
        # The number of commands that `values` reflects. Only a leader executes commands.
        self.applied = 0


lock = threading.Condition()
node = Node()
log: list[Json] = []
values: Json = {}
# What clients are waiting for, by the log's length with their command, and its epoch.
responses: dict[tuple[int, int], Optional[Response]] = {}


def spawn(task: Callable[..., None], *args: Any) -> None:
    threading.Thread(target=task, args=args, daemon=True).start()


def restore(record: Json) -> None:
    if record["kind"] == "epoch":
        node.epoch = record["epoch"]
    if record["kind"] == "commands":
        node.log_epoch = record["epoch"]
        log[record["start"]:] = record["commands"]


def store(record: Json) -> None:
    journal.save(record)
    restore(record)


def store_commands(start: int, commands: list[Json]) -> None:
    """Replaces the log from `start` on."""
    store({"kind": "commands", "epoch": node.epoch, "start": start, "commands": commands})


def observe(epoch: int) -> None:
    if epoch > node.epoch:
        store({"kind": "epoch", "epoch": epoch})
        node.role = "follower"
        node.leader = None
        postpone_takeover()
        lock.notify_all()


def postpone_takeover() -> None:
    """Nodes with lower ids try first."""
    node.takeover_time = time.monotonic() + FAILOVER_SECONDS * (1 + ME / SIZE)


def watch_leader() -> None:
    while True:
        with lock:
            if node.role != "leader" and time.monotonic() > node.takeover_time:
                take_over()
        time.sleep(TICK_SECONDS)


def take_over() -> None:
    observe((node.epoch // SIZE + 1) * SIZE + ME % SIZE)
    node.role = "candidate"
    promises = [promise()]
    for peer in PEERS:
        spawn(ask_for_promise, peer, node.epoch, promises)


def promise() -> Json:
    return {"epoch": node.epoch, "logEpoch": node.log_epoch, "log": list(log)}


def ask_for_promise(peer: int, epoch: int, promises: list[Json]) -> None:
    reply = call(peer, "/promise", {"epoch": epoch})
    if reply is None:
        return
    with lock:
        observe(reply["epoch"])
        if node.role == "candidate" and node.epoch == epoch:
            promises.append(reply)
            if len(promises) >= MAJORITY:
                lead(max(promises, key=lambda each: (each["logEpoch"], len(each["log"]))))


def lead(best: Json) -> None:
    store_commands(0, best["log"])
    node.role = "leader"
    node.leader = ME
    copied = {peer: 0 for peer in PEERS}
    for peer in PEERS:
        spawn(replicate, peer, node.epoch, copied)


def replicate(peer: int, epoch: int, copied: dict[int, int]) -> None:
    """Keeps one follower up to date until the epoch ends. `copied` has the length of each follower's log."""
    while True:
        with lock:
            if node.epoch != epoch:
                return
            start = copied[peer]
            request = {"epoch": epoch, "leader": ME, "start": start, "commands": log[start:]}
        reply = call(peer, "/replicate", request)
        if reply is None:
            time.sleep(HEARTBEAT_SECONDS)
            continue
        with lock:
            observe(reply["epoch"])
            if node.epoch != epoch:
                return
            copied[peer] = reply["length"]
            commit_up_to(sorted([len(log), *copied.values()])[-MAJORITY])
            lock.wait_for(lambda: copied[peer] < len(log), HEARTBEAT_SECONDS)


def on_replicate(request: Json) -> Json:
    observe(request["epoch"])
    if request["epoch"] < node.epoch:
        return {"epoch": node.epoch, "length": 0}
    node.leader = request["leader"]
    postpone_takeover()
    start = request["start"]
    if node.log_epoch != node.epoch:
        # A new leader's log replaces this one in a single step.
        if start == 0:
            store_commands(0, request["commands"])
    elif start <= len(log) < start + len(request["commands"]):
        store_commands(start, request["commands"])
    return {"epoch": node.epoch, "length": len(log) if node.log_epoch == node.epoch else 0}


def commit_up_to(length: int) -> None:
    while node.applied < length:
        response = execute(values, log[node.applied])
        node.applied += 1
        if (node.applied, node.epoch) in responses:
            responses[node.applied, node.epoch] = response
    lock.notify_all()


def submit(command: Json) -> Response:
    if node.role != "leader":
        return 421, {"error": "not the leader"}
    store_commands(len(log), [command])
    slot = (len(log), node.epoch)
    responses[slot] = None
    lock.notify_all()
    lock.wait_for(lambda: responses[slot] is not None or node.role != "leader", COMMIT_SECONDS)
    return responses.pop(slot) or TIMEOUT


def handle(path: str, body: Json) -> Response:
    with lock:
        if path == "/promise":
            observe(body["epoch"])
            return 200, promise()
        if path == "/replicate":
            return 200, on_replicate(body)
        if path == "/state":
            return 200, {"role": node.role, "epoch": node.epoch, "length": len(log)}
        if is_command(path):
            return submit(command_of(path, body))
    return NO_ROUTE


def main() -> None:
    for record in journal.load():
        restore(record)
    postpone_takeover()
    spawn(watch_leader)
    serve(handle)


if __name__ == "__main__":
    main()
