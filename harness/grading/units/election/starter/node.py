# en: A node without replication, elections or a disk. README.md says what it must do.
# es: Un nodo sin replicación, elecciones ni disco. README.md explica lo que debe hacer.
import argparse
import threading

import kv_pb2
import kv_pb2_grpc
import rpc

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="")
args = parser.parse_args()
channels = [rpc.channel(address) for address in args.peers.split(",") if address]

lock = threading.Lock()
values = {}


class Store(kv_pb2_grpc.StoreServicer):
    def Read(self, request, context):
        with lock:
            return kv_pb2.ReadResponse(value=values.get(request.key, ""))

    def Write(self, request, context):
        # en: Your code here: only the leader takes a write, and responds once a majority has stored it.
        # es: Tu código aquí: solo el líder acepta una escritura, y responde cuando una mayoría la guardó.
        with lock:
            values[request.key] = request.value
        return kv_pb2.WriteResponse()


server = rpc.server(args.port)
kv_pb2_grpc.add_StoreServicer_to_server(Store(), server)
# en: Your code here: add your service, and start the threads for heartbeats and elections.
# es: Tu código aquí: añade tu servicio e inicia los hilos de los heartbeats y las elecciones.
server.start()
server.wait_for_termination()
