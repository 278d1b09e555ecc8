"""A store that copies each write to its peers once, so a peer that is cut off misses it."""
import sys
from concurrent import futures

import grpc
from store_pb2 import Entry, Nothing
from store_pb2_grpc import StoreServicer, StoreStub, add_StoreServicer_to_server

values = {}


class Store(StoreServicer):
    def Put(self, entry, context):
        values[entry.key] = entry.value
        for peer in sys.argv[2].split(","):
            with grpc.insecure_channel(peer) as channel:
                StoreStub(channel).Copy.future(entry, timeout=0.2).exception()
        return Nothing()

    def Copy(self, entry, context):
        values[entry.key] = entry.value
        return Nothing()

    def Get(self, entry, context):
        if entry.key not in values:
            context.abort(grpc.StatusCode.NOT_FOUND, "no such key")
        return Entry(key=entry.key, value=values[entry.key])


server = grpc.server(futures.ThreadPoolExecutor(16))
add_StoreServicer_to_server(Store(), server)
server.add_insecure_port(f"127.0.0.1:{sys.argv[1]}")
server.start()
server.wait_for_termination()
