"""Generated stubs, of a service that also declares a stream."""
from concurrent import futures

import grpc
from store_pb2 import Entry
from store_pb2_grpc import StoreServicer, StoreStub, add_StoreServicer_to_server


class Store(StoreServicer):
    def Get(self, request: Entry, context: grpc.ServicerContext) -> Entry:
        return Entry(key=request.key, value="ñ")

    def Put(self, request, context):
        return None


server = grpc.server(futures.ThreadPoolExecutor(1))
add_StoreServicer_to_server(Store(), server)
port = server.add_insecure_port("localhost:0")
server.start()
with grpc.insecure_channel(f"localhost:{port}") as channel:
    stub = StoreStub(channel)
    print(stub.Get(Entry(key="k")) == Entry(key="k", value="ñ"))
    for method, request in (stub.Put, Entry()), (stub.Copy, Entry()), (stub.Get, "text"):
        try:
            method(request)
        except grpc.RpcError as error:
            print(error.code(), error.details())
server.stop(None)
print("done")
