"""Raft with one thread for each peer, which sends whatever the node's role calls for."""
import argparse
import random
import threading
import time

import grpc

import kv_pb2
import kv_pb2_grpc
import rpc
from disk import Disk

HEARTBEAT_SECONDS = 0.5
WRITE_SECONDS = 2


class Peer:
    def __init__(self, address):
        self.stub = kv_pb2_grpc.ConsensusStub(rpc.channel(address))
        self.wake = threading.Event()
        self.voted_in = 0
        self.next = 0
        self.matched = 0


class Node(kv_pb2_grpc.StoreServicer, kv_pb2_grpc.ConsensusServicer):
    def __init__(self, node_id, addresses):
        self.id = node_id
        self.peers = [Peer(address) for address in addresses]
        self.majority = (len(addresses) + 1) // 2 + 1
        self.changed = threading.Condition()
        self.disk = Disk(f"journal{node_id}.jsonl")
        self.role = "follower"
        self.values = {}
        self.applied = 0
        self.apply_committed()
        self.postpone_election()
        if self.disk.term == 0:
            self.deadline = 0 if node_id == 1 else self.deadline + 2

    def postpone_election(self):
        self.deadline = time.monotonic() + random.uniform(1.5, 3)

    def wake_peers(self):
        for peer in self.peers:
            peer.wake.set()

    def observe(self, term):
        if term > self.disk.term:
            self.disk.record(term=term, vote=None)
            self.role = "follower"

    def apply_committed(self):
        for entry in self.disk.log[self.applied:self.disk.committed]:
            self.values[entry["key"]] = entry["value"]
        self.applied = self.disk.committed

    def commit(self, length):
        if length > self.disk.committed:
            self.disk.record(committed=length)
            self.apply_committed()
            self.changed.notify_all()

    def propose(self, key, value):
        entry = {"term": self.disk.term, "key": key, "value": value}
        self.disk.record(start=len(self.disk.log), entries=[entry])
        self.wake_peers()
        return len(self.disk.log)

    def Read(self, request, context):
        with self.changed:
            return kv_pb2.ReadResponse(value=self.values.get(request.key, ""))

    def Write(self, request, context):
        with self.changed:
            if self.role != "leader":
                context.abort(grpc.StatusCode.UNAVAILABLE, "not the leader")
            term = self.disk.term
            length = self.propose(request.key, request.value)
            decided = self.changed.wait_for(lambda: self.disk.committed >= length, WRITE_SECONDS)
            if not decided or self.disk.term_before(length) != term:
                context.abort(grpc.StatusCode.UNAVAILABLE, "not committed")
        return kv_pb2.WriteResponse()

    def Vote(self, ballot, context):
        with self.changed:
            self.observe(ballot.term)
            length = len(self.disk.log)
            is_current = (ballot.last_term, ballot.length) >= (self.disk.term_before(length), length)
            is_free = self.disk.vote in (None, ballot.candidate)
            granted = ballot.term == self.disk.term and is_free and is_current
            if granted:
                self.disk.record(term=ballot.term, vote=ballot.candidate)
                self.postpone_election()
            return kv_pb2.Verdict(term=self.disk.term, accepted=granted)

    def Append(self, batch, context):
        with self.changed:
            self.observe(batch.term)
            if batch.term < self.disk.term:
                return kv_pb2.Verdict(term=self.disk.term)
            self.role = "follower"
            self.postpone_election()
            if self.disk.term_before(batch.start) != batch.previous_term:
                return kv_pb2.Verdict(term=self.disk.term, retry_from=self.disk.committed)
            self.store(batch.start, [{"term": e.term, "key": e.key, "value": e.value} for e in batch.entries])
            self.commit(min(batch.committed, batch.start + len(batch.entries)))
            return kv_pb2.Verdict(term=self.disk.term, accepted=True)

    def store(self, start, entries):
        """Keeps what agrees with the entries, since a late batch may be shorter than the log."""
        for offset, entry in enumerate(entries):
            if self.disk.term_before(start + offset + 1) != entry["term"]:
                self.disk.record(start=start + offset, entries=entries[offset:])
                return

    def watch_leader(self):
        while True:
            with self.changed:
                if self.role == "leader":
                    self.postpone_election()
                elif time.monotonic() >= self.deadline:
                    self.campaign()
                pause = self.deadline - time.monotonic()
            time.sleep(min(max(pause, 0.01), 1))

    def campaign(self):
        self.disk.record(term=self.disk.term + 1, vote=self.id)
        self.role = "candidate"
        self.postpone_election()
        self.wake_peers()

    def lead(self):
        self.role = "leader"
        for peer in self.peers:
            peer.next, peer.matched = len(self.disk.log), 0
        # Entries of earlier terms are committed only with one of this term.
        self.propose("", "")

    def talk_to(self, peer):
        while True:
            peer.wake.wait(HEARTBEAT_SECONDS)
            peer.wake.clear()
            self.ask_for_vote(peer)
            self.replicate(peer)

    def ask_for_vote(self, peer):
        with self.changed:
            if self.role != "candidate":
                return
            length = len(self.disk.log)
            ballot = kv_pb2.Ballot(
                term=self.disk.term, candidate=self.id, length=length, last_term=self.disk.term_before(length)
            )
        verdict = rpc.call(peer.stub.Vote, ballot)
        if verdict is None:
            return
        with self.changed:
            self.observe(verdict.term)
            if verdict.accepted and self.role == "candidate" and self.disk.term == ballot.term:
                peer.voted_in = ballot.term
                if 1 + sum(each.voted_in == ballot.term for each in self.peers) >= self.majority:
                    self.lead()

    def replicate(self, peer):
        with self.changed:
            if self.role != "leader":
                return
            batch = kv_pb2.Batch(
                term=self.disk.term,
                start=peer.next,
                previous_term=self.disk.term_before(peer.next),
                entries=[kv_pb2.Entry(**entry) for entry in self.disk.log[peer.next:]],
                committed=self.disk.committed,
            )
        verdict = rpc.call(peer.stub.Append, batch)
        if verdict is None:
            return
        with self.changed:
            self.observe(verdict.term)
            if self.role != "leader" or self.disk.term != batch.term:
                return
            if verdict.accepted:
                peer.next = peer.matched = batch.start + len(batch.entries)
                self.count_copies()
            elif verdict.retry_from < peer.next:
                peer.next = verdict.retry_from
                peer.wake.set()

    def count_copies(self):
        lengths = sorted([len(self.disk.log), *(peer.matched for peer in self.peers)], reverse=True)
        copied = lengths[self.majority - 1]
        if self.disk.term_before(copied) == self.disk.term:
            self.commit(copied)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--id", type=int, required=True)
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--peers", required=True)
    args = parser.parse_args()
    node = Node(args.id, args.peers.split(","))
    server = rpc.server(args.port)
    kv_pb2_grpc.add_StoreServicer_to_server(node, server)
    kv_pb2_grpc.add_ConsensusServicer_to_server(node, server)
    server.start()
    for peer in node.peers:
        threading.Thread(target=node.talk_to, args=(peer,), daemon=True).start()
    node.watch_leader()


main()
