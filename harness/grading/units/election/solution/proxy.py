# en: A proxy that takes the last node that accepted a write for the leader.
# es: Un proxy que toma por líder al último nodo que aceptó una escritura.
import argparse

import grpc

import kv_pb2_grpc
import rpc

parser = argparse.ArgumentParser()
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--nodes", required=True)
args = parser.parse_args()
nodes = [kv_pb2_grpc.StoreStub(rpc.channel(address)) for address in args.nodes.split(",")]


class Proxy(kv_pb2_grpc.StoreServicer):
    def __init__(self):
        self.leader = nodes[0]

    def followers(self):
        return [node for node in nodes if node is not self.leader]

    def Read(self, request, context):
        for node in [*self.followers(), self.leader]:
            response = rpc.call(node.Read, request)
            if response is not None:
                return response
        context.abort(grpc.StatusCode.UNAVAILABLE, "no node responded")

    def Write(self, request, context):
        for node in [self.leader, *self.followers()]:
            response = rpc.call(node.Write, request, timeout=1.5)
            if response is not None:
                self.leader = node
                return response
        context.abort(grpc.StatusCode.UNAVAILABLE, "no leader")


server = rpc.server(args.port)
kv_pb2_grpc.add_StoreServicer_to_server(Proxy(), server)
server.start()
server.wait_for_termination()
