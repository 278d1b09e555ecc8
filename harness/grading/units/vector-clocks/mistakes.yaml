- name: no-replication
  description:
    en: keeps its data to itself
    es: no comparte sus datos con nadie
  must: [alone, agrees, keeps, conflicts, clocks]
  mark: 8
  loses: { alone: 12, agrees: 20, keeps: 24, conflicts: 20, clocks: 16 }
  skips: subject
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass

- name: forwards
  description:
    en: passes every request on to the first node
    es: reenvía cada solicitud al primer nodo
  must: [alone, agrees, keeps, conflicts, clocks]
  mark: 8
  loses: { alone: 12, agrees: 20, keeps: 24, conflicts: 20, clocks: 16 }
  skips: subject
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: web.serve(args.port)
      with: |-
        def forward(request):
            path = f"{request.route}/{request.key}"
            status, body = web.send(peers[0], path, request.body if request.route == "/put" else None)
            return (status, body) if status else (503, {"error": "no response"})


        if args.id != 1:
            web.route("GET", "/get")(forward)
            web.route("POST", "/put")(forward)
        web.serve(args.port)

- name: needs-a-peer
  description:
    en: rejects a write unless another node responds
    es: rechaza una escritura si no responde ningún otro nodo
  must: [alone]
  mark: 28
  loses: { alone: 12, keeps: 24, conflicts: 20, clocks: 16 }
  edits:
    - replace: key = request.body["key"]
      with: |-
        key = request.body["key"]
            if all(web.send(peer, "/sync", {})[0] is None for peer in peers):
                return 503, {"error": "no peer"}

- name: waits-under-lock
  description:
    en: holds its lock while it waits long for a silent node
    es: retiene su cerrojo mientras espera mucho a un nodo que calla
  must: [alone]
  mark: 68
  loses: { alone: 12, conflicts: 20 }
  edits:
    - replace: |-
        snapshot = dict(versions)
            web.send(peer, "/sync", snapshot)
      with: web.send(peer, "/sync", versions, timeout=20)

- name: fails-on-missing-key
  description:
    en: raises an exception for a key that it lacks
    es: lanza una excepción ante una clave que no tiene
  must: [alone]
  mark: 88
  loses: { alone: 12 }
  edits:
    - replace: version = versions.get(request.key)
      with: version = versions[request.key]

- name: sends-once
  description:
    en: sends each write once, and never again
    es: envía cada escritura una sola vez y nunca la reenvía
  must: [agrees]
  mark: 80
  loses: { agrees: 20 }
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: 'return 200, {"status": "success", "vector_clock"'
      with: |-
        for peer in peers:
                web.send(peer, "/sync", {key: versions[key]})
            return 200, {"status": "success", "vector_clock"

- name: syncs-after-writes
  description:
    en: sends all its versions, but only after a write
    es: envía todas sus versiones, pero solo tras una escritura
  must: [agrees]
  mark: 80
  loses: { agrees: 20 }
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: 'return 200, {"status": "success", "vector_clock"'
      with: |-
        for peer in peers:
                sync_with(peer)
            return 200, {"status": "success", "vector_clock"

- name: syncs-rarely
  description:
    en: synchronizes every 15 s
    es: sincroniza cada 15 s
  must: [agrees]
  mark: 80
  loses: { agrees: 20 }
  edits:
    - replace: web.every(2,
      with: web.every(15,

- name: gives-up
  description:
    en: stops synchronizing with a node after five failures
    es: deja de sincronizar con un nodo tras cinco fallos
  must: [agrees]
  mark: 80
  loses: { agrees: 20 }
  edits:
    - replace: lock = threading.Lock()
      with: |-
        lock = threading.Lock()
        failures = {peer: 0 for peer in peers}
    - replace: web.send(peer, "/sync", snapshot)
      with: |-
        if failures[peer] < 5:
                status, _ = web.send(peer, "/sync", snapshot)
                failures[peer] = 0 if status == 200 else failures[peer] + 1

- name: stops-at-failure
  description:
    en: ends each round at the first node that does not respond
    es: termina cada ronda en el primer nodo que no responde
  must: [agrees]
  mark: 80
  loses: { agrees: 20 }
  edits:
    - replace: web.send(peer, "/sync", snapshot)
      with: return web.send(peer, "/sync", snapshot)[0]
    - replace: |-
        for peer in peers:
            web.every(2, sync_with, peer)
      with: 'web.every(2, lambda: all(sync_with(peer) for peer in peers))'

- name: stored-clock-ignored
  description:
    en: gives a write only its client's clock
    es: da a una escritura solo el reloj de su cliente
  must: [keeps]
  mark: 76
  loses: { keeps: 24 }
  edits:
    - replace: merged(stored, request.body.get("vector_clock", {}))
      with: dict(request.body.get("vector_clock", {}))

- name: client-clock-ignored
  description:
    en: ignores the clock that a client sends
    es: ignora el reloj que envía un cliente
  must: [keeps]
  mark: 76
  loses: { keeps: 24 }
  edits:
    - replace: merged(stored, request.body.get("vector_clock", {}))
      with: dict(stored)

- name: client-clock-replaces
  description:
    en: lets a client's outdated counts replace the stored ones
    es: deja que las cuentas antiguas de un cliente reemplacen a las guardadas
  must: [keeps]
  mark: 76
  loses: { keeps: 24 }
  edits:
    - replace: merged(stored, request.body.get("vector_clock", {}))
      with: '{**stored, **request.body.get("vector_clock", {})}'

- name: read-without-clock
  description:
    en: returns no clock with a read
    es: no devuelve el reloj en una lectura
  must: [keeps]
  mark: 76
  loses: { keeps: 24 }
  edits:
    - replace: return 200, version
      with: 'return 200, {"value": version["value"]}'

- name: last-arrival-wins
  description:
    en: takes every version that arrives, without comparing clocks
    es: acepta toda versión que llega, sin comparar los relojes
  must: [keeps]
  mark: 56
  loses: { keeps: 24, conflicts: 20 }
  edits:
    - replace: winner(versions.get(key, received), received)
      with: received

- name: wall-clock
  description:
    en: orders writes by the time of day
    es: ordena las escrituras por la hora del sistema
  must: [keeps]
  mark: 76
  loses: { keeps: 24 }
  edits:
    - replace: import threading
      with: import threading, time
    - replace: '"writer": args.id'
      with: '"time": [time.time(), args.id]'
    - replace: winner(versions.get(key, received), received)
      with: 'max(versions.get(key, received), received, key=lambda version: version["time"])'

- name: no-tie-break
  description:
    en: keeps its own value when two clocks are concurrent
    es: conserva su propio valor cuando dos relojes son concurrentes
  must: [conflicts]
  mark: 80
  loses: { conflicts: 20 }
  edits:
    - replace: return max(own, received, key=rank)
      with: return own

- name: first-key-tie-break
  description:
    en: breaks a tie by the id of the node that receives the version, and merges the clocks
    es: desempata según el id del nodo que recibe la versión, y fusiona los relojes
  must: [conflicts]
  mark: 76
  loses: { keeps: 4, conflicts: 20 }
  edits:
    - replace: return max(own, received, key=rank)
      with: |-
        kept = own if args.id > int(next(iter(received["vector_clock"]))) else received
            return {**kept, "vector_clock": merged(own["vector_clock"], received["vector_clock"])}

- name: larger-value-joined
  description:
    en: gives the larger value both clocks, which can bring back an overwritten one
    es: da ambos relojes al valor mayor, lo que puede resucitar uno sobrescrito
  must: [conflicts]
  mark: 76
  loses: { keeps: 4, conflicts: 20 }
  edits:
    - replace: |-
        if includes(own, received):
                return own
            if includes(received, own):
      with: |-
        if includes(own, received) and not includes(received, own):
                return own
            if includes(received, own) and not includes(own, received):
    - replace: return max(own, received, key=rank)
      with: |-
        kept = max(own, received, key=lambda version: version["value"])
            return {**kept, "vector_clock": merged(own["vector_clock"], received["vector_clock"])}

- name: writer-tie-break
  description:
    en: breaks a tie by the writer's id alone, so the result depends on the order of arrival
    es: desempata solo por el id del autor, así que el resultado depende del orden de llegada
  must: [conflicts]
  mark: 76
  loses: { keeps: 4, conflicts: 20 }
  edits:
    - replace: sum(version["vector_clock"].values()), version["writer"]
      with: version["writer"]

- name: scalar-clock
  description:
    en: keeps one count for all nodes, like a Lamport clock
    es: lleva una sola cuenta para todos los nodos, como un reloj de Lamport
  must: [clocks]
  mark: 84
  loses: { clocks: 16 }
  edits:
    - replace: clock[str(args.id)] = clock.get(str(args.id), 0) + 1
      with: clock["all"] = clock.get("all", 0) + 1
    - replace: winner(versions.get(key, received), received)
      with: max(versions.get(key, received), received, key=rank)

- name: own-count-only
  description:
    en: returns only its own count as a write's clock
    es: devuelve solo su propia cuenta como reloj de una escritura
  must: [clocks]
  mark: 76
  loses: { keeps: 8, clocks: 16 }
  edits:
    - replace: '"success", "vector_clock": clock'
      with: '"success", "vector_clock": {args.id: clock[str(args.id)]}'
