# en: Helpers for gRPC. You need not change this file.
# es: Utilidades para gRPC. No necesitas cambiar este archivo.
from concurrent.futures import ThreadPoolExecutor

import grpc


# en: By default, a channel waits up to two minutes before it tries a lost node again.
# es: Por defecto, un canal espera hasta dos minutos antes de volver a probar un nodo perdido.
def channel(address):
    options = [("grpc.initial_reconnect_backoff_ms", 200), ("grpc.max_reconnect_backoff_ms", 500)]
    return grpc.insecure_channel(address, options)


# en: Returns None on an error or a timeout. The other side may have handled the request all the same.
# es: Devuelve None si falla o tarda demasiado. Aun así, el otro extremo puede haber atendido la solicitud.
def call(method, request, timeout=1):
    try:
        return method(request, timeout=timeout)
    except grpc.RpcError:
        return None


# en: Its calls overlap, in threads.
# es: Atiende varias llamadas a la vez, en hilos.
def server(port):
    created = grpc.server(ThreadPoolExecutor(max_workers=32))
    created.add_insecure_port(f"127.0.0.1:{port}")
    return created
