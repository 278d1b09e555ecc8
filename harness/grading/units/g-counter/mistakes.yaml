- name: no-replication
  description:
    en: keeps its data to itself
    es: no comparte sus datos con nadie
  must: [sum, once, catches-up]
  mark: 8
  loses: { sum: 40, once: 24, catches-up: 28 }
  skips: subject
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass

- name: forwards
  description:
    en: passes every request on to the first node
    es: reenvía cada solicitud al primer nodo
  must: [sum, catches-up]
  mark: 32
  loses: { sum: 40, catches-up: 28 }
  skips: subject
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: web.serve(args.port)
      with: |-
        def forward(request):
            path = f"{request.route}/{request.key}"
            status, body = web.send(peers[0], path, request.body if request.route == "/increment" else None)
            return (status, body) if status else (503, {"error": "no response"})


        if args.id != 0:
            web.route("GET", "/value")(forward)
            web.route("POST", "/increment")(forward)
        web.serve(args.port)

- name: merge-replaces
  description:
    en: replaces its counts with those that arrive
    es: reemplaza sus cuentas por las recibidas
  must: [sum]
  mark: 60
  loses: { sum: 40 }
  edits:
    - replace: max(counts[node], count)
      with: count

- name: one-total
  description:
    en: keeps a single total, and takes the greater of two
    es: guarda un solo total y se queda con el mayor de los dos
  must: [sum]
  mark: 60
  loses: { sum: 40 }
  edits:
    - replace: counts[args.id] +=
      with: counts[0] +=

- name: needs-amount
  description:
    en: raises an exception for an increment without an amount
    es: lanza una excepción ante un incremento sin cantidad
  must: [sum]
  mark: 60
  loses: { sum: 40 }
  edits:
    - replace: request.body.get("amount", 1)
      with: request.body["amount"]

- name: increment-unlocked
  description:
    en: reads its count and writes it back without a lock
    es: lee su cuenta y la vuelve a escribir sin cerrojo
  must: [sum]
  mark: 60
  loses: { sum: 40 }
  edits:
    - replace: import threading
      with: import threading, time
    - replace: |-
        with lock:
                counts[args.id] += request.body.get("amount", 1)
      with: |-
        count = counts[args.id]
            time.sleep(0.001)
            counts[args.id] = count + request.body.get("amount", 1)

- name: needs-a-peer
  description:
    en: rejects an increment unless another node responds
    es: rechaza un incremento si no responde ningún otro nodo
  must: [sum]
  mark: 36
  loses: { sum: 40, once: 24 }
  edits:
    - replace: 'def increment(request):'
      with: |-
        def increment(request):
            if all(web.send(peer, "/value")[0] is None for peer in peers):
                return 503, {"error": "no peer"}

- name: waits-under-lock
  description:
    en: holds its lock while it waits long for a silent node
    es: retiene su cerrojo mientras espera mucho a un nodo que calla
  must: [sum]
  mark: 60
  loses: { sum: 40 }
  edits:
    - replace: |-
        snapshot = list(counts)
            web.send(peer, "/sync", {"values": snapshot})
      with: 'web.send(peer, "/sync", {"values": counts}, timeout=10)'

- name: merge-adds
  description:
    en: adds the counts that arrive to its own
    es: suma las cuentas recibidas a las suyas
  must: [once]
  mark: 36
  loses: { sum: 40, once: 24 }
  edits:
    - replace: max(counts[node], count)
      with: counts[node] + count

- name: resends-differences
  description:
    en: sends what it has counted since the last response, which the receiver adds
    es: envía lo que ha contado desde la última respuesta, y el receptor lo suma
  must: [once]
  mark: 76
  loses: { once: 24 }
  edits:
    - replace: lock = threading.Lock()
      with: |-
        lock = threading.Lock()
        confirmed = {peer: 0 for peer in peers}
    - replace: max(counts[node], count)
      with: counts[node] + count
    - replace: 'web.send(peer, "/sync", {"values": snapshot})'
      with: |-
        news = [0] * args.num_nodes
            news[args.id] = snapshot[args.id] - confirmed[peer]
            if web.send(peer, "/sync", {"values": news})[0] == 200:
                confirmed[peer] = snapshot[args.id]

- name: sends-once
  description:
    en: sends its counts after an increment, and never again
    es: envía sus cuentas tras un incremento y nunca las reenvía
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: request.body.get("amount", 1)
      with: |-
        request.body.get("amount", 1)
            for peer in peers:
                sync_with(peer)

- name: syncs-rarely
  description:
    en: synchronizes every 15 s
    es: sincroniza cada 15 s
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: web.every(2,
      with: web.every(15,

- name: gives-up
  description:
    en: stops synchronizing with a node after five failures
    es: deja de sincronizar con un nodo tras cinco fallos
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: lock = threading.Lock()
      with: |-
        lock = threading.Lock()
        failures = {peer: 0 for peer in peers}
    - replace: 'web.send(peer, "/sync", {"values": snapshot})'
      with: |-
        if failures[peer] < 5:
                status, _ = web.send(peer, "/sync", {"values": snapshot})
                failures[peer] = 0 if status == 200 else failures[peer] + 1

- name: stops-at-failure
  description:
    en: ends each round at the first node that does not respond
    es: termina cada ronda en el primer nodo que no responde
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: 'web.send(peer, "/sync", {"values": snapshot})'
      with: 'return web.send(peer, "/sync", {"values": snapshot})[0]'
    - replace: |-
        for peer in peers:
            web.every(2, sync_with, peer)
      with: 'web.every(2, lambda: all(sync_with(peer) for peer in peers))'
