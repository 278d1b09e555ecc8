"""Remembers which node last took a write and which a read, and goes round the others when that one fails."""
import argparse
import time

import grpc

import kv_pb2_grpc
import rpc

PATIENCE_SECONDS = 4.5


class Proxy(kv_pb2_grpc.StoreServicer):
    def __init__(self, addresses):
        self.nodes = [kv_pb2_grpc.StoreStub(rpc.channel(address)) for address in addresses]
        self.leader = 0
        self.reader = 1

    def starting_at(self, first):
        return [(first + step) % len(self.nodes) for step in range(len(self.nodes))]

    def Read(self, request, context):
        for index in sorted(self.starting_at(self.reader), key=lambda each: each == self.leader):
            response = rpc.call(self.nodes[index].Read, request)
            if response is not None:
                self.reader = index
                return response
        context.abort(grpc.StatusCode.UNAVAILABLE, "no node responded")

    def Write(self, request, context):
        deadline = time.monotonic() + PATIENCE_SECONDS
        for index in self.starting_at(self.leader):
            left = deadline - time.monotonic()
            response = rpc.call(self.nodes[index].Write, request, min(left, 2.2)) if left > 0 else None
            if response is not None:
                self.leader = index
                return response
        context.abort(grpc.StatusCode.UNAVAILABLE, "no leader")


parser = argparse.ArgumentParser()
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--nodes", required=True)
args = parser.parse_args()
server = rpc.server(args.port)
kv_pb2_grpc.add_StoreServicer_to_server(Proxy(args.nodes.split(",")), server)
server.start()
server.wait_for_termination()
