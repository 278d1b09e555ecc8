# en: A storage node that does not replicate yet. README.md says what it must do.
# es: Un nodo de almacenamiento que todavía no replica. README.md explica lo que debe hacer.
import json
import os
import threading

import web

NODE_ID = os.environ["NODE_ID"]
ES_LIDER = os.environ["ES_LIDER"] == "1"
SEGUIDORES = json.loads(os.environ["SEGUIDORES"]) if ES_LIDER else []
URL_LIDER = os.environ.get("URL_LIDER")
PUERTO = int(os.environ["PUERTO"])
ARCHIVO_LOG = f"log_{NODE_ID}.txt"

lock = threading.Lock()


def append(entry):
    with open(ARCHIVO_LOG, "a") as file:
        file.write(json.dumps(entry) + "\n")


@web.route("POST", "/escribir")
def escribir(request):
    if not ES_LIDER:
        return 403, {"error": "not the leader"}
    with lock:
        append(request.body)
    # en: Your code here: replicate with web.send(follower, "/replicar", ...), and count the confirmations.
    # es: Tu código aquí: replica con web.send(seguidor, "/replicar", ...) y cuenta las confirmaciones.
    return 200, {"status": "success"}


@web.route("POST", "/replicar")
def replicar(request):
    if ES_LIDER:
        return 403, {"error": "this is the leader"}
    # en: Your code here: log the leader's writes, in the leader's order.
    # es: Tu código aquí: registra las escrituras del líder, en el mismo orden que él.
    return 501, {"error": "not implemented"}


@web.route("GET", "/heartbeat")
def heartbeat(request):
    return 200, {"status": "success"}


def check_on(node_url):
    # en: Your code here: send a heartbeat, and bring a follower that is behind up to date.
    # es: Tu código aquí: envía un heartbeat y pon al día a un seguidor que se haya atrasado.
    pass


for node_url in SEGUIDORES if ES_LIDER else [URL_LIDER]:
    web.every(2, check_on, node_url)
web.serve(PUERTO)
