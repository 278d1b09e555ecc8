# en: A fixed leader. A follower's log is always a prefix of the leader's, so its length says what it lacks.
# es: Un líder fijo. El log de un seguidor es un prefijo del log del líder: su longitud dice qué le falta.
import json
import os
import threading
from concurrent.futures import ThreadPoolExecutor

import web

NODE_ID = os.environ["NODE_ID"]
ES_LIDER = os.environ["ES_LIDER"] == "1"
SEGUIDORES = json.loads(os.environ["SEGUIDORES"]) if ES_LIDER else []
URL_LIDER = os.environ.get("URL_LIDER")
PUERTO = int(os.environ["PUERTO"])
ARCHIVO_LOG = f"log_{NODE_ID}.txt"
MINIMUM = (len(SEGUIDORES) + 1) // 2


def load():
    with open(ARCHIVO_LOG, "a+b") as file:
        file.seek(0)
        content = file.read()
        # en: A crash may have left half a line.
        # es: Una caída puede haber dejado media línea.
        complete = content[:content.rfind(b"\n") + 1]
        file.truncate(len(complete))
    return [json.loads(line) for line in complete.splitlines()]


lock = threading.Lock()
log = load()


def append(entry):
    with open(ARCHIVO_LOG, "a") as file:
        file.write(json.dumps(entry) + "\n")
        file.flush()
        os.fsync(file.fileno())
    log.append(entry)


# en: Sends the log from position `start`. Returns whether the follower has stored it.
# es: Envía el log desde la posición `start`. Devuelve si el seguidor lo ha guardado.
def replicate(follower, start):
    with lock:
        entries = log[start:]
    status, body = web.send(follower, "/replicar", {"start": start, "entries": entries})
    if status == 409:
        return replicate(follower, body["length"])
    return status == 200


@web.route("POST", "/escribir")
def escribir(request):
    if not ES_LIDER:
        return 403, {"error": "not the leader"}
    with lock:
        position = len(log)
        append(request.body)
    with ThreadPoolExecutor() as pool:
        confirmations = sum(pool.map(lambda follower: replicate(follower, position), SEGUIDORES))
    if confirmations < MINIMUM:
        return 500, {"error": "too few confirmations"}
    return 200, {"status": "success"}


@web.route("POST", "/replicar")
def replicar(request):
    if ES_LIDER:
        return 403, {"error": "this is the leader"}
    with lock:
        known = len(log) - request.body["start"]
        if known < 0:
            return 409, {"length": len(log)}
        for entry in request.body["entries"][known:]:
            append(entry)
    return 200, {"status": "success"}


@web.route("GET", "/heartbeat")
def heartbeat(request):
    return 200, {"length": len(log)}


def check_on(node_url):
    status, body = web.send(node_url, "/heartbeat")
    if status != 200:
        print(f"no heartbeat from {node_url}")
    elif ES_LIDER and body["length"] < len(log):
        replicate(node_url, body["length"])


for node_url in SEGUIDORES if ES_LIDER else [URL_LIDER]:
    web.every(2, check_on, node_url)
web.serve(PUERTO)
