#!/usr/bin/env python3
"""Maelstrom's broadcast workload: a message sent to one node eventually reaches all nodes.

A node forwards new messages to its neighbours, and retransmits until they acknowledge. Uses only the standard library.

`--mistake once`: never retransmits, so messages sent during a partition are lost.
"""

import json
import os
import select
import sys
import time

RETRY_SECONDS = 0.5
SENDS_AGAIN = "--mistake" not in sys.argv


def send(src, dest, body):
    sys.stdout.write(json.dumps({"src": src, "dest": dest, "body": body}) + "\n")


class Neighbour:
    """The messages that a neighbour has yet to receive."""

    def __init__(self):
        self.new = set()
        self.unconfirmed = set()
        self.retry_at = 0

    def due(self):
        """The messages to send now: new ones, plus all unacknowledged ones if a retry is due."""
        now = time.monotonic()
        messages, self.new = self.new, set()
        if now >= self.retry_at:
            messages |= self.unconfirmed
            self.retry_at = now + RETRY_SECONDS
        if SENDS_AGAIN:
            self.unconfirmed |= messages
        return messages


class Node:
    def __init__(self):
        self.name = None
        self.known = set()
        self.neighbours = {}

    def learn(self, messages, source):
        new = set(messages) - self.known
        self.known |= new
        for name, neighbour in self.neighbours.items():
            if name != source:
                neighbour.new |= new

    def handle(self, src, body):
        """Returns the reply, or None if there is none."""
        kind = body["type"]
        if kind == "init":
            self.name = body["node_id"]
        elif kind == "topology":
            self.neighbours = {name: Neighbour() for name in body["topology"][self.name]}
        elif kind == "broadcast":
            self.learn([body["message"]], src)
        elif kind == "read":
            return {"type": "read_ok", "messages": list(self.known)}
        elif kind == "gossip":
            self.learn(body["messages"], src)
            return {"type": "gossip_ok", "messages": body["messages"]}
        elif kind == "gossip_ok":
            self.neighbours[src].unconfirmed -= set(body["messages"])
            return None
        return {"type": kind + "_ok"}

    def gossip(self):
        for name, neighbour in self.neighbours.items():
            messages = neighbour.due()
            if messages:
                send(self.name, name, {"type": "gossip", "messages": list(messages)})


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


node = Node()
for messages in batches(RETRY_SECONDS / 5):
    for message in messages:
        answer = node.handle(message["src"], message["body"])
        if answer:
            send(node.name, message["src"], {**answer, "in_reply_to": message["body"].get("msg_id")})
    node.gossip()
    sys.stdout.flush()
