- name: no-replication
  description:
    en: keeps its data to itself
    es: no comparte sus datos con nadie
  must: [majority, reads, available, repair, levels, handoff]
  mark: 8
  loses: { majority: 24, reads: 28, available: 16, repair: 8, levels: 8, handoff: 8 }
  skips: subject
  edits:
    - replace: 'return {"ONE": 1, "ALL": len(peers) + 1}.get(level, quorum)'
      with: return 1
    - replace: pool.submit(ask, peer) for peer in peers
      with: ''

- name: forwards
  description:
    en: passes every request on to the first node
    es: reenvía cada solicitud al primer nodo
  must: [majority, reads, available, repair, levels, handoff]
  mark: 8
  loses: { majority: 24, reads: 28, available: 16, repair: 8, levels: 8, handoff: 8 }
  skips: subject
  edits:
    - replace: 'return {"ONE": 1, "ALL": len(peers) + 1}.get(level, quorum)'
      with: return 1
    - replace: pool.submit(ask, peer) for peer in peers
      with: ''
    - replace: web.serve(args.port)
      with: |-
        def forward(request):
            path = f"{request.route}/{request.key}"
            status, body = web.send(peers[0], path, request.body if request.route == "/client_write" else None)
            return (status, body) if status else (503, {"error": "no response"})


        if args.id != 1:
            web.route("GET", "/client_read")(forward)
            web.route("POST", "/client_write")(forward)
        web.serve(args.port)

- name: ignores-failures
  description:
    en: counts the requests that it sent, instead of the confirmations
    es: cuenta las solicitudes enviadas en vez de las confirmaciones
  must: [majority, levels]
  mark: 68
  loses: { majority: 24, levels: 8 }
  edits:
    - replace: return status == 200
      with: return True

- name: confirms-before-storing
  description:
    en: confirms a write to its peer, and stores it a second later
    es: confirma una escritura a otro nodo y la guarda un segundo después
  must: [majority]
  mark: 40
  loses: { majority: 24, reads: 28, levels: 8 }
  edits:
    - replace: store(request.body)
      with: threading.Timer(1, store, [request.body]).start()

- name: waits-for-quorum
  description:
    en: does not respond to a write until it has a quorum
    es: no responde a una escritura hasta que tiene quórum
  must: [majority]
  mark: 68
  loses: { majority: 24, levels: 8 }
  edits:
    - replace: |-
        if len(confirmed) < others:
                return 503, {"error": "no quorum"}
      with: |-
        if len(confirmed) < others:
                time.sleep(1)
                return client_write(request)

- name: fails-with-200
  description:
    en: responds to a write without a quorum with an error, but with status 200
    es: responde con un error a una escritura sin quórum, pero con el estado 200
  must: [majority]
  mark: 76
  loses: { majority: 24 }
  edits:
    - replace: "len(confirmed) < others:\n        return 503"
      with: "len(confirmed) < others:\n        return 200"

- name: first-copy-wins
  description:
    en: returns the first copy, instead of the newest
    es: devuelve la primera copia en vez de la más reciente
  must: [reads]
  mark: 64
  loses: { reads: 28, handoff: 8 }
  edits:
    - replace: 'max(found, key=lambda copy: copy["timestamp"])'
      with: found[0]

- name: largest-value-wins
  description:
    en: returns the largest value, instead of the newest
    es: devuelve el valor mayor en vez del más reciente
  must: [reads]
  mark: 64
  loses: { reads: 28, handoff: 8 }
  edits:
    - replace: 'max(found, key=lambda copy: copy["timestamp"])'
      with: 'max(found, key=lambda copy: copy["value"])'

- name: undoes-refused-write
  description:
    en: restores the old value when a write fails, although a newer one has arrived meanwhile
    es: restaura el valor anterior cuando falla una escritura, aunque entretanto haya llegado uno más reciente
  must: [reads]
  mark: 72
  loses: { reads: 28 }
  edits:
    - replace: "    store(record)\n    others ="
      with: "    before = load(record[\"key\"])\n    store(record)\n    others ="
    - replace: "len(confirmed) < others:\n"
      with: "len(confirmed) < others:\n        if before:\n            records[record[\"key\"]] = before\n"

- name: reads-without-quorum
  description:
    en: responds to a read with whatever copies it got
    es: responde a una lectura con las copias que haya obtenido
  must: [reads, levels]
  mark: 64
  loses: { reads: 28, levels: 8 }
  edits:
    - replace: 'if len(copies) < others:'
      with: 'if False:'

- name: refuses-with-200
  description:
    en: responds to a read without a quorum with an error, but with status 200
    es: responde con un error a una lectura sin quórum, pero con el estado 200
  must: [reads]
  mark: 72
  loses: { reads: 28 }
  edits:
    - replace: "len(copies) < others:\n        return 503"
      with: "len(copies) < others:\n        return 200"

- name: missing-without-quorum
  description:
    en: says that a key is missing without having asked a quorum
    es: dice que una clave no existe sin haber consultado a un quórum
  must: [reads]
  mark: 72
  loses: { reads: 28 }
  edits:
    - replace: 'if len(copies) < others:'
      with: 'if len(copies) < others and load(request.key):'

- name: counts-writes
  description:
    en: uses its own count of writes as the timestamp
    es: usa su propia cuenta de escrituras como marca de tiempo
  must: [reads]
  mark: 56
  loses: { reads: 28, repair: 8, handoff: 8 }
  edits:
    - replace: records = {}
      with: |-
        records = {}
        writes = iter(range(10**9))
    - replace: time.time_ns()
      with: next(writes)

- name: whole-seconds
  description:
    en: has timestamps in whole seconds, and so drops a quick overwrite
    es: usa marcas de tiempo en segundos enteros, así que descarta una sobrescritura rápida
  must: [reads]
  mark: 72
  loses: { reads: 28 }
  edits:
    - replace: time.time_ns()
      with: int(time.time())

- name: ignores-missing-copies
  description:
    en: does not count a 404 as a response
    es: no cuenta un 404 como respuesta
  must: [available]
  mark: 84
  loses: { available: 16 }
  edits:
    - replace: status in (200, 404)
      with: status == 200

- name: needs-all
  description:
    en: needs a response from every node
    es: necesita la respuesta de todos los nodos
  must: [available]
  mark: 60
  loses: { available: 16, repair: 8, levels: 8, handoff: 8 }
  edits:
    - replace: .get(level, quorum)
      with: .get(level, len(peers) + 1)

- name: waits-for-frozen-node
  description:
    en: waits 10 s for every node, even if it has its quorum
    es: espera 10 s a cada nodo, aunque ya tenga quórum
  must: [available]
  mark: 84
  loses: { available: 16 }
  edits:
    - replace: status, _ = web.send(peer, "/write_request", record)
      with: status, _ = web.send(peer, "/write_request", record, timeout=10)
    - replace: list(islice(arriving, others))
      with: list(arriving)

- name: no-write-back
  description:
    en: has hinted handoff, but no read repair
    es: tiene hinted handoff, pero no read repair
  must: [repair]
  mark: 92
  loses: { repair: 8 }
  edits:
    - replace: repair(newest, copies.items())
      with: pass
    - replace: threading.Thread(target=repair, args=(newest, arriving)).start()
      with: pass

- name: repairs-others-only
  description:
    en: repairs its peers, but not its own copy
    es: repara a los demás, pero no su propia copia
  must: [repair]
  mark: 92
  loses: { repair: 8 }
  edits:
    - replace: |-
        store(record)
            for peer, copy
      with: for peer, copy

- name: repairs-missing-only
  description:
    en: repairs a missing copy, but not an older one
    es: repara una copia ausente, pero no una antigua
  must: [repair]
  mark: 92
  loses: { repair: 8 }
  edits:
    - replace: 'if copy != record:'
      with: 'if copy is None:'

- name: repairs-older-only
  description:
    en: repairs an older copy, but not a missing one
    es: repara una copia antigua, pero no una ausente
  must: [repair]
  mark: 92
  loses: { repair: 8 }
  edits:
    - replace: 'if copy != record:'
      with: 'if copy is not None and copy != record:'

- name: repairs-one-peer
  description:
    en: repairs only the first outdated peer
    es: repara solo al primer nodo atrasado
  must: [repair]
  mark: 92
  loses: { repair: 8 }
  edits:
    - replace: |-
        if copy != record:
                    web.send(peer,
      with: |-
        if copy != record:
                    return web.send(peer,

- name: repairs-late
  description:
    en: repairs 5 s after the read
    es: repara 5 s después de la lectura
  must: [repair]
  mark: 92
  loses: { repair: 8 }
  edits:
    - replace: repair(newest, copies.items())
      with: threading.Timer(5, repair, [newest, copies.items()]).start()
    - replace: threading.Thread(target=repair, args=(newest, arriving)).start()
      with: pass

- name: ignores-level
  description:
    en: uses R and W at every level
    es: usa R y W en todos los niveles
  must: [levels]
  mark: 92
  loses: { levels: 8 }
  edits:
    - replace: '{"ONE": 1, "ALL": len(peers) + 1}.get(level, quorum)'
      with: quorum

# Unlike the previous one, the next six make a read and a write miss each other. So they return stale values, which `reads` promises against.
- name: ignores-read-level
  description:
    en: uses R for a read at every level
    es: usa R en las lecturas de todos los niveles
  must: [levels]
  mark: 92
  loses: { levels: 8 }
  edits:
    - replace: request.query.get("level")
      with: None

- name: all-is-peers
  description:
    en: does not count itself among the N of level ALL
    es: no se cuenta entre los N del nivel ALL
  must: [levels]
  mark: 72
  loses: { reads: 20, levels: 8 }
  edits:
    - replace: '"ALL": len(peers) + 1'
      with: '"ALL": len(peers)'

- name: one-by-default
  description:
    en: takes a write without a level for one at level ONE
    es: trata una escritura sin nivel como una de nivel ONE
  must: [levels]
  mark: 72
  loses: { reads: 20, levels: 8 }
  edits:
    - replace: request.body.get("level")
      with: request.body.get("level", "ONE")

- name: reads-one-by-default
  description:
    en: takes a read without a level for one at level ONE
    es: trata una lectura sin nivel como una de nivel ONE
  must: [levels]
  mark: 64
  loses: { reads: 20, repair: 8, levels: 8 }
  edits:
    - replace: request.query.get("level")
      with: request.query.get("level", "ONE")

- name: fixed-write-quorum
  description:
    en: has 2 in place of W
    es: usa 2 en lugar de W
  must: [levels]
  mark: 72
  loses: { reads: 20, levels: 8 }
  edits:
    - replace: args.write_quorum
      with: '2'

- name: fixed-read-quorum
  description:
    en: has 2 in place of R
    es: usa 2 en lugar de R
  must: [levels]
  mark: 72
  loses: { reads: 20, levels: 8 }
  edits:
    - replace: args.read_quorum
      with: '2'

- name: writes-to-quorum-only
  description:
    en: sends a write only to as many nodes as it needs
    es: envía una escritura solo a tantos nodos como necesita
  must: [levels, handoff]
  mark: 84
  loses: { levels: 8, handoff: 8 }
  edits:
    - replace: 'ask_peers(lambda peer: deliver(peer, record))'
      with: (peer for peer in peers if deliver(peer, record))

- name: no-handoff
  description:
    en: has read repair, but never delivers its hints
    es: tiene read repair, pero nunca entrega las escrituras pendientes
  must: [handoff]
  mark: 92
  loses: { handoff: 8 }
  edits:
    - replace: web.every(2, hand_off, peer)
      with: pass

- name: hint-tried-once
  description:
    en: forgets a hint after one more attempt
    es: olvida una escritura pendiente tras un solo reintento
  must: [handoff]
  mark: 92
  loses: { handoff: 8 }
  edits:
    - replace: deliver(peer, load(key))
      with: web.send(peer, "/write_request", load(key))

- name: hands-off-rarely
  description:
    en: delivers its hints every 40 s
    es: entrega las escrituras pendientes cada 40 s
  must: [handoff]
  mark: 92
  loses: { handoff: 8 }
  edits:
    - replace: web.every(2,
      with: web.every(40,

- name: hint-gets-new-timestamp
  description:
    en: gives a hint the time of its delivery, so that it replaces a newer value
    es: da a una escritura pendiente la hora de su entrega, así que reemplaza a un valor más reciente
  must: [handoff]
  mark: 72
  loses: { reads: 20, handoff: 8 }
  edits:
    - replace: deliver(peer, load(key))
      with: 'deliver(peer, {**load(key), "timestamp": [time.time_ns(), args.id]})'
