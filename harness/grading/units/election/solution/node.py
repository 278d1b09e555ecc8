# en: Raft, with reads from each node's own committed entries. Positions in the log are lengths.
# es: Raft; cada nodo lee de sus propias entradas confirmadas. Las posiciones del log son longitudes.
import argparse
import json
import os
import random
import threading
import time

import grpc

import kv_pb2
import kv_pb2_grpc
import rpc

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="")
args = parser.parse_args()
peers = [kv_pb2_grpc.RaftStub(rpc.channel(address)) for address in args.peers.split(",") if address]

MAJORITY = (len(peers) + 1) // 2 + 1
HEARTBEAT_SECONDS = 0.5
ELECTION_SECONDS = (1.5, 3)
PATH = f"node_{args.id}.json"

# en: Guards the node, and is never held during a call.
# es: Protege al nodo, y nunca se retiene durante una llamada.
changed = threading.Condition()


class Node:
    def __init__(self):
        self.term = 1
        self.voted_for = 1
        self.log = []
        self.committed = 0
        self.role = "follower"
        self.votes = 0
        self.send_from = {}
        self.matched = {}
        self.postpone_election()

    def start(self):
        if os.path.exists(PATH):
            with open(PATH) as file:
                self.term, self.voted_for, self.log = json.load(file)
        elif args.id == 1:
            self.lead()

    def save(self):
        with open(PATH + ".new", "w") as file:
            json.dump([self.term, self.voted_for, self.log], file)
            file.flush()
            os.fsync(file.fileno())
        os.replace(PATH + ".new", PATH)

    def postpone_election(self):
        self.election_at = time.monotonic() + random.uniform(*ELECTION_SECONDS)

    def term_at(self, length):
        return self.log[length - 1]["term"] if length > 0 else 0

    def observe(self, term):
        if term > self.term:
            self.term = term
            self.voted_for = None
            self.role = "follower"
            self.save()

    def campaign(self):
        self.term += 1
        self.voted_for = args.id
        self.role = "candidate"
        self.votes = 0
        self.save()
        self.count_vote()
        length = len(self.log)
        request = kv_pb2.VoteRequest(
            term=self.term, candidate=args.id, last_term=self.term_at(length), length=length
        )
        for peer in peers:
            in_background(ask_for_vote, peer, request)

    def count_vote(self):
        self.votes += 1
        if self.votes >= MAJORITY:
            self.lead()

    def lead(self):
        self.role = "leader"
        self.send_from = {peer: len(self.log) for peer in peers}
        self.matched = {peer: 0 for peer in peers}
        # en: Entries of earlier terms are committed only along with one of this term.
        # es: Las entradas de términos anteriores solo se confirman junto con una de este término.
        self.append("", "")

    def append(self, key, value):
        self.log.append({"term": self.term, "key": key, "value": value})
        self.save()
        self.commit()
        changed.notify_all()

    def commit(self):
        length = sorted([len(self.log), *self.matched.values()])[-MAJORITY]
        if length > self.committed and self.term_at(length) == self.term:
            self.committed = length
            changed.notify_all()

    def reply(self, accepted):
        return kv_pb2.Reply(term=self.term, accepted=accepted, committed=self.committed)


node = Node()


class Store(kv_pb2_grpc.StoreServicer):
    def Read(self, request, context):
        with changed:
            values = {entry["key"]: entry["value"] for entry in node.log[:node.committed]}
        return kv_pb2.ReadResponse(value=values.get(request.key, ""))

    def Write(self, request, context):
        with changed:
            if node.role != "leader":
                context.abort(grpc.StatusCode.UNAVAILABLE, "not the leader")
            node.append(request.key, request.value)
            length, term = len(node.log), node.term
            is_committed = changed.wait_for(lambda: node.committed >= length, 1)
            if not is_committed or node.term_at(length) != term:
                context.abort(grpc.StatusCode.UNAVAILABLE, "no majority")
        return kv_pb2.WriteResponse()


class Raft(kv_pb2_grpc.RaftServicer):
    def Vote(self, request, context):
        with changed:
            node.observe(request.term)
            is_free = request.term == node.term and node.voted_for in (None, request.candidate)
            is_current = (request.last_term, request.length) >= (node.term_at(len(node.log)), len(node.log))
            if not (is_free and is_current):
                return node.reply(False)
            node.voted_for = request.candidate
            node.save()
            node.postpone_election()
            return node.reply(True)

    def Append(self, request, context):
        with changed:
            node.observe(request.term)
            if request.term != node.term:
                return node.reply(False)
            node.role = "follower"
            node.postpone_election()
            if request.start > len(node.log) or node.term_at(request.start) != request.previous_term:
                return node.reply(False)
            entries = [{"term": each.term, "key": each.key, "value": each.value} for each in request.entries]
            end = request.start + len(entries)
            # en: A late request must not cut off entries that arrived after it was sent.
            # es: Una solicitud retrasada no debe borrar entradas que llegaron después de su envío.
            if node.log[request.start:end] != entries:
                node.log[request.start:] = entries
                node.save()
            node.committed = max(node.committed, min(request.committed, end))
            return node.reply(True)


def in_background(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def ask_for_vote(peer, request):
    reply = rpc.call(peer.Vote, request)
    if reply is None:
        return
    with changed:
        node.observe(reply.term)
        if reply.accepted and node.role == "candidate" and node.term == request.term:
            node.count_vote()


def watch_leader():
    while True:
        time.sleep(max(0, node.election_at - time.monotonic()))
        with changed:
            if time.monotonic() >= node.election_at:
                node.postpone_election()
                if node.role != "leader":
                    node.campaign()


def next_request(peer):
    with changed:
        changed.wait_for(lambda: node.role == "leader")
        start = node.send_from[peer]
        return kv_pb2.AppendRequest(
            term=node.term,
            start=start,
            previous_term=node.term_at(start),
            entries=node.log[start:],
            committed=node.committed,
        )


def replicate_to(peer):
    while True:
        request = next_request(peer)
        end = request.start + len(request.entries)
        reply = rpc.call(peer.Append, request)
        with changed:
            if reply is not None:
                node.observe(reply.term)
            if reply is not None and reply.term == request.term == node.term:
                # en: After a mismatch, the logs still agree as far as the follower has committed.
                # es: Tras un desajuste, los logs aún coinciden hasta donde el seguidor ha confirmado.
                node.send_from[peer] = end if reply.accepted else min(reply.committed, end)
                if reply.accepted:
                    node.matched[peer] = end
                    node.commit()
            changed.wait_for(lambda: len(node.log) > end, HEARTBEAT_SECONDS)


server = rpc.server(args.port)
kv_pb2_grpc.add_StoreServicer_to_server(Store(), server)
kv_pb2_grpc.add_RaftServicer_to_server(Raft(), server)
with changed:
    node.start()
in_background(watch_leader)
for peer in peers:
    in_background(replicate_to, peer)
server.start()
server.wait_for_termination()
