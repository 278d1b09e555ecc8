# en: A proxy that sends everything to node 1. README.md says what it must do.
# es: Un proxy que lo envía todo al nodo 1. README.md explica lo que debe hacer.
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
    def Read(self, request, context):
        # en: Your code here: read from a follower, or else from any node that responds.
        # es: Tu código aquí: lee de un seguidor o, si no, de cualquier nodo que responda.
        response = rpc.call(nodes[0].Read, request)
        if response is None:
            context.abort(grpc.StatusCode.UNAVAILABLE, "no node responded")
        return response

    def Write(self, request, context):
        # en: Your code here: find the current leader.
        # es: Tu código aquí: encuentra al líder actual.
        response = rpc.call(nodes[0].Write, request, timeout=2)
        if response is None:
            context.abort(grpc.StatusCode.UNAVAILABLE, "no leader")
        return response


server = rpc.server(args.port)
kv_pb2_grpc.add_StoreServicer_to_server(Proxy(), server)
server.start()
server.wait_for_termination()
