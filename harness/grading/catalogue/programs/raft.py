"""Raft, as in Figure 2 of the paper. Reads go through the log. One lock guards all state."""
import random
import threading
import time
from typing import Any, Callable, Optional

import journal
from client import call
from cluster import MAJORITY, ME, NO_ROUTE, PEERS, TIMEOUT, Json, Response
from machine import NO_OP, command_of, execute, is_command
from server import serve

ELECTION_SECONDS = (0.6, 1.2)
HEARTBEAT_SECONDS = 0.1
RETRY_SECONDS = 0.02
TICK_SECONDS = 0.02
COMMIT_SECONDS = 2.0


class Node:
    def __init__(self) -> None:
        self.term = 0
        self.voted_for: Optional[int] = None
        self.role = "follower"
        self.leader: Optional[int] = None
        self.election_time = 0.0
        self.commit = 0
        self.applied = 0


lock = threading.Condition()
node = Node()
# Entries by index. The first one only stands for whatever precedes the log.
log: dict[int, Json] = {0: {"term": 0}}
values: Json = {}
# What clients are waiting for, by the index and term of their entry.
responses: dict[tuple[int, int], Optional[Response]] = {}


def spawn(task: Callable[..., None], *args: Any) -> None:
    threading.Thread(target=task, args=args, daemon=True).start()


def last_index() -> int:
    return max(log)


def log_position() -> list[int]:
    """Of two logs, the one with the greater position is more up to date."""
    return [log[last_index()]["term"], last_index()]


def truncate(first: int) -> None:
    for index in range(first, last_index() + 1):
        del log[index]


def store_entry(index: int, entry: Json) -> None:
    """Discards the entries from `index` on."""
    journal.save({"kind": "entry", "index": index, "entry": entry})
    truncate(index)
    log[index] = entry


def store_vote(term: int, candidate: Optional[int]) -> None:
    journal.save({"kind": "vote", "term": term, "candidate": candidate})
    node.term = term
    node.voted_for = candidate


def restore(record: Json) -> None:
    if record["kind"] == "vote":
        node.term = record["term"]
        node.voted_for = record["candidate"]
    if record["kind"] == "entry":
        truncate(record["index"])
        log[record["index"]] = record["entry"]


def observe(term: int) -> None:
    if term > node.term:
        store_vote(term, None)
        node.role = "follower"
        node.leader = None
        lock.notify_all()


def postpone_election() -> None:
    node.election_time = time.monotonic() + random.uniform(*ELECTION_SECONDS)


def watch_leader() -> None:
    while True:
        with lock:
            if node.role == "leader":
                postpone_election()
            elif time.monotonic() > node.election_time:
                postpone_election()
                campaign()
        time.sleep(TICK_SECONDS)


def campaign() -> None:
    store_vote(node.term + 1, ME)
    node.role = "candidate"
    node.leader = None
    request = {"term": node.term, "candidate": ME, "position": log_position()}
    votes = {ME}
    for peer in PEERS:
        spawn(ask_for_vote, peer, request, votes)


def ask_for_vote(peer: int, request: Json, votes: set[int]) -> None:
    reply = call(peer, "/vote", request)
    if reply is None:
        return
    with lock:
        observe(reply["term"])
        if reply["granted"] and node.role == "candidate" and node.term == request["term"]:
            votes.add(peer)
            if len(votes) >= MAJORITY:
                lead()


def on_vote(request: Json) -> Json:
    observe(request["term"])
    is_free = node.voted_for in (None, request["candidate"])
    is_up_to_date = request["position"] >= log_position()
    granted = request["term"] == node.term and is_free and is_up_to_date
    if granted:
        store_vote(node.term, request["candidate"])
        postpone_election()
    return {"term": node.term, "granted": granted}


def lead() -> None:
    node.role = "leader"
    node.leader = ME
    store_entry(last_index() + 1, {"term": node.term, "command": NO_OP})
    matched = {peer: 0 for peer in PEERS}
    for peer in PEERS:
        spawn(replicate, peer, node.term, matched, last_index())


def leads(term: int) -> bool:
    return node.role == "leader" and node.term == term


def replicate(peer: int, term: int, matched: dict[int, int], next_index: int) -> None:
    """Keeps one follower up to date until the term ends."""
    while True:
        with lock:
            if not leads(term):
                return
            request = append_request(next_index)
        reply = call(peer, "/append", request)
        if reply is None:
            time.sleep(HEARTBEAT_SECONDS)
            continue
        with lock:
            observe(reply["term"])
            if not leads(term):
                return
            if reply["success"]:
                next_index = request["previous"] + len(request["entries"]) + 1
                matched[peer] = next_index - 1
                commit_replicated(matched)
                lock.wait_for(lambda: next_index <= last_index(), HEARTBEAT_SECONDS)
            else:
                next_index = max(1, min(next_index - 1, reply["retryFrom"]))
                lock.wait(RETRY_SECONDS)


def append_request(next_index: int) -> Json:
    entries = [log[index] for index in range(next_index, last_index() + 1)]
    return {
        "term": node.term,
        "leader": ME,
        "previous": next_index - 1,
        "previousTerm": log[next_index - 1]["term"],
        "entries": entries,
        "commit": node.commit,
    }


def on_append(request: Json) -> Json:
    observe(request["term"])
    refusal = {"term": node.term, "success": False, "retryFrom": node.applied + 1}
    if request["term"] < node.term:
        return refusal
    node.role = "follower"
    node.leader = request["leader"]
    postpone_election()
    previous = request["previous"]
    if previous not in log or log[previous]["term"] != request["previousTerm"]:
        return refusal
    for index, entry in enumerate(request["entries"], previous + 1):
        if index not in log or log[index]["term"] != entry["term"]:
            store_entry(index, entry)
    commit_up_to(min(request["commit"], previous + len(request["entries"])))
    return {"term": node.term, "success": True}


def commit_replicated(matched: dict[int, int]) -> None:
    index = sorted([last_index(), *matched.values()])[-MAJORITY]
    if index > node.commit and log[index]["term"] == node.term:
        commit_up_to(index)


def commit_up_to(index: int) -> None:
    node.commit = max(node.commit, index)
    while node.applied < node.commit:
        node.applied += 1
        entry = log[node.applied]
        response = execute(values, entry["command"])
        if (node.applied, entry["term"]) in responses:
            responses[node.applied, entry["term"]] = response
    lock.notify_all()


def submit(command: Json) -> Response:
    if node.role != "leader":
        return 421, {"error": "not the leader"}
    store_entry(last_index() + 1, {"term": node.term, "command": command})
    slot = (last_index(), node.term)
    responses[slot] = None
    lock.notify_all()
    lock.wait_for(lambda: responses[slot] is not None or node.role != "leader", COMMIT_SECONDS)
    return responses.pop(slot) or TIMEOUT


def state() -> Json:
    return {
        "role": node.role,
        "term": node.term,
        "votedFor": node.voted_for,
        "commit": node.commit,
        "log": [entry["term"] for entry in log.values()][1:],
    }


def handle(path: str, body: Json) -> Response:
    with lock:
        if path == "/vote":
            return 200, on_vote(body)
        if path == "/append":
            return 200, on_append(body)
        if path == "/state":
            return 200, state()
        if is_command(path):
            return submit(command_of(path, body))
    return NO_ROUTE


def main() -> None:
    for record in journal.load():
        restore(record)
    postpone_election()
    spawn(watch_leader)
    serve(handle)


if __name__ == "__main__":
    main()
