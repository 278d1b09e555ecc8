#!/usr/bin/env python3
"""Raft for Maelstrom's lin-kv workload, following figure 2 of the paper: https://raft.github.io/raft.pdf

Single-threaded: a node handles the pending messages, and then checks its timers. Every client request, including reads,
goes through the log, and the node that is leader when it commits responds. Uses only the standard library.

`--data FOLDER`: persists the term, vote and log in that folder, so that nodes survive being killed.
`--mistake local-reads`: a node serves reads from local state, which may be stale, especially during a partition.
"""

import argparse
import json
import os
import random
import select
import sys
import time

ELECTION_SECONDS = 1.0
HEARTBEAT_SECONDS = 0.2
ENTRIES_MAX = 200

flags = argparse.ArgumentParser()
flags.add_argument("--data")
flags.add_argument("--mistake", choices=["local-reads"])
options = flags.parse_args()


def send(src, dest, body):
    sys.stdout.write(json.dumps({"src": src, "dest": dest, "body": body}) + "\n")


class Store:
    """The replicated state machine. All nodes apply the same requests in the same order."""

    def __init__(self):
        self.values = {}
        # A request may be in the log twice, since the network may duplicate a forwarded request.
        self.answers = {}

    def apply(self, request):
        name = (request["src"], request["body"]["msg_id"])
        if name not in self.answers:
            self.answers[name] = self.answer(request["body"])
        return self.answers[name]

    def answer(self, body):
        kind, key = body["type"], body["key"]
        if kind == "write":
            self.values[key] = body["value"]
            return {"type": "write_ok"}
        if key not in self.values:
            return {"type": "error", "code": 20, "text": "there is no such key"}
        if kind == "read":
            return {"type": "read_ok", "value": self.values[key]}
        if self.values[key] != body["from"]:
            return {"type": "error", "code": 22, "text": f"it is {self.values[key]}"}
        self.values[key] = body["to"]
        return {"type": "cas_ok"}


class Disk:
    """Persistent state: term, vote and log. Each change is saved before any message that depends on it is sent."""

    def __init__(self, path):
        self.term, self.vote = 0, None
        # All logs start with the same sentinel, so that every real entry has a predecessor.
        self.log = [{"term": 0}]
        self.file = None
        if path is None:
            return
        if os.path.exists(path):
            with open(path, "r+b") as file:
                # A crash during a write can leave a partial line, which was never acknowledged.
                lines = [line for line in file if line.endswith(b"\n")]
                file.truncate(sum(map(len, lines)))
            for line in lines:
                self.take(*json.loads(line))
        self.file = open(path, "a", buffering=1)

    def take(self, term, vote, start, entries):
        self.term, self.vote = term, vote
        self.log[start:] = entries

    def save(self, term, vote, start=None, entries=()):
        """Saves the term and vote, truncates the log at `start`, and appends the entries."""
        change = [term, vote, len(self.log) if start is None else start, list(entries)]
        self.take(*change)
        if self.file:
            self.file.write(json.dumps(change) + "\n")


class Raft:
    def __init__(self, name, nodes):
        self.name = name
        self.peers = [node for node in nodes if node != name]
        self.majority = len(nodes) // 2 + 1
        self.disk = Disk(options.data and os.path.join(options.data, f"raft-{name}.jsonl"))
        self.store = Store()
        self.committed = self.applied = 0
        self.follow(None)

    # Roles

    def follow(self, leader):
        self.role, self.leader = "follower", leader
        self.election_at = time.monotonic() + ELECTION_SECONDS * random.uniform(1, 2)

    def stand(self):
        self.follow(None)
        self.role, self.votes = "candidate", {self.name}
        self.disk.save(self.disk.term + 1, self.name)
        last = len(self.disk.log) - 1
        for peer in self.peers:
            self.tell(peer, "request_vote", last=last, last_term=self.disk.log[last]["term"])
        self.count_votes()

    def count_votes(self):
        if len(self.votes) < self.majority:
            return
        self.role, self.leader = "leader", self.name
        # The paper's matchIndex and nextIndex, per peer.
        self.match = dict.fromkeys(self.peers, 0)
        self.next = dict.fromkeys(self.peers, len(self.disk.log))
        self.heartbeat_at = dict.fromkeys(self.peers, 0)

    # Messages

    def tell(self, peer, kind, **members):
        send(self.name, peer, {"type": kind, "term": self.disk.term, **members})

    def handle(self, message):
        src, body = message["src"], message["body"]
        kind = body["type"]
        if kind in ("read", "write", "cas"):
            return self.on_request(message)
        if kind == "forward":
            return self.role == "leader" and self.on_request(body["request"])
        if body["term"] > self.disk.term:
            self.disk.save(body["term"], None)
            self.follow(None)
        getattr(self, "on_" + kind)(src, body)

    def on_request(self, request):
        if options.mistake and request["body"]["type"] == "read":
            self.answer(request, self.store.answer(request["body"]))
        elif self.role == "leader":
            entry = {"term": self.disk.term, "request": request}
            self.disk.save(self.disk.term, self.disk.vote, entries=[entry])
        elif self.leader:
            # A deposed leader ignores this instead of rejecting it: a duplicate may already be in its log.
            self.tell(self.leader, "forward", request=request)
        else:
            self.answer(request, {"type": "error", "code": 11, "text": "there is no leader"})

    def on_request_vote(self, src, body):
        log = self.disk.log
        is_newer = (body["last_term"], body["last"]) >= (log[-1]["term"], len(log) - 1)
        grants = body["term"] == self.disk.term and self.disk.vote in (None, src) and is_newer
        if grants:
            self.disk.save(self.disk.term, src)
            self.follow(None)
        self.tell(src, "vote", grants=grants)

    def on_vote(self, src, body):
        if self.role == "candidate" and body["term"] == self.disk.term and body["grants"]:
            self.votes.add(src)
            self.count_votes()

    def on_append(self, src, body):
        if body["term"] < self.disk.term:
            # By the time that this arrives, its receiver may be the leader of this term.
            return self.tell(src, "appended", match=None, next=1)
        self.follow(src)
        log, before, entries = self.disk.log, body["before"], body["entries"]
        if before >= len(log) or log[before]["term"] != body["before_term"]:
            return self.tell(src, "appended", match=None, next=min(before, len(log)))
        # Truncate only on a conflict: a delayed message must not remove newer entries.
        for at, entry in enumerate(entries, before + 1):
            if at >= len(log) or log[at]["term"] != entry["term"]:
                self.disk.save(self.disk.term, self.disk.vote, at, entries[at - before - 1 :])
                break
        match = before + len(entries)
        self.committed = max(self.committed, min(body["committed"], match))
        self.tell(src, "appended", match=match)

    def on_appended(self, src, body):
        if self.role != "leader" or body["term"] < self.disk.term:
            return
        if body["match"] is None:
            self.next[src] = max(self.match[src] + 1, body["next"])
        else:
            self.match[src] = max(self.match[src], body["match"])
            self.next[src] = max(self.match[src] + 1, self.next[src])

    # Timers, replication and commit

    def look(self):
        now = time.monotonic()
        if self.role == "leader":
            self.replicate(now)
            self.commit()
        elif now >= self.election_at:
            self.stand()
        self.apply()
        sys.stdout.flush()

    def replicate(self, now):
        log = self.disk.log
        for peer in self.peers:
            if self.next[peer] < len(log) or now >= self.heartbeat_at[peer]:
                before = self.next[peer] - 1
                entries = log[before + 1 : before + 1 + ENTRIES_MAX]
                self.tell(
                    peer,
                    "append",
                    before=before,
                    before_term=log[before]["term"],
                    entries=entries,
                    committed=self.committed,
                )
                # Advance optimistically. If the entries are lost, the next heartbeat's response reveals it.
                self.next[peer] += len(entries)
                self.heartbeat_at[peer] = now + HEARTBEAT_SECONDS

    def commit(self):
        """Commits an entry of the current term, and all earlier entries, once a majority has it."""
        matches = sorted([len(self.disk.log) - 1, *self.match.values()], reverse=True)
        index = matches[self.majority - 1]
        if index > self.committed and self.disk.log[index]["term"] == self.disk.term:
            self.committed = index

    def apply(self):
        while self.applied < self.committed:
            self.applied += 1
            request = self.disk.log[self.applied]["request"]
            answer = self.store.apply(request)
            if self.role == "leader":
                self.answer(request, answer)

    def answer(self, request, body):
        send(self.name, request["src"], {**body, "in_reply_to": request["body"]["msg_id"]})


def batches(seconds):
    """Yields batches of messages as they arrive, or an empty batch after `seconds` without input."""
    rest = b""
    while True:
        lines = []
        if select.select([0], [], [], seconds)[0]:
            chunk = os.read(0, 1 << 20)
            if not chunk:
                return
            *lines, rest = (rest + chunk).split(b"\n")
        yield [json.loads(line) for line in lines]


raft = None
for messages in batches(HEARTBEAT_SECONDS / 4):
    for message in messages:
        if message["body"]["type"] == "init":
            raft = Raft(message["body"]["node_id"], message["body"]["node_ids"])
            raft.answer(message, {"type": "init_ok"})
        else:
            raft.handle(message)
    if raft:
        raft.look()
