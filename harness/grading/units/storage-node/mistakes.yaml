- name: counts-itself
  description:
    en: counts the leader as one of the confirmations
    es: cuenta al líder como una de las confirmaciones
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: confirmations < MINIMUM
      with: 1 + confirmations < MINIMUM

- name: never-replicates
  description:
    en: sends nothing to its followers
    es: no envía nada a sus seguidores
  must: [minimum, available, catches-up]
  mark: 20
  loses: { minimum: 36, available: 16, catches-up: 28 }
  skips: subject
  edits:
    - replace: json.loads(os.environ["SEGUIDORES"]) if ES_LIDER else []
      with: '[]'

- name: needs-all
  description:
    en: needs a confirmation from every follower
    es: necesita la confirmación de todos los seguidores
  must: [available]
  mark: 56
  loses: { available: 16, catches-up: 28 }
  edits:
    - replace: (len(SEGUIDORES) + 1) // 2
      with: len(SEGUIDORES)

- name: stops-at-minimum
  description:
    en: stops sending a write once it has the minimum of confirmations
    es: deja de enviar una escritura al alcanzar el mínimo de confirmaciones
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: sum(pool.map(
      with: any(map(
    - replace: replicate(node_url, body["length"])
      with: pass

- name: sends-once
  description:
    en: sends each write once, and never again
    es: envía cada escritura una sola vez y nunca la reenvía
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: len(log) - request.body["start"]
      with: '0'
    - replace: replicate(node_url, body["length"])
      with: pass

- name: empties-log
  description:
    en: empties its log when it starts
    es: vacía su log al arrancar
  must: [durable]
  mark: 72
  loses: { durable: 12, catches-up: 16 }
  edits:
    - replace: '"a+b"'
      with: '"w+b"'

- name: catches-up-on-write
  description:
    en: sends missed writes only along with the next one
    es: envía las escrituras perdidas solo junto con la siguiente
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: replicate(node_url, body["length"])
      with: pass

- name: buffers-log
  description:
    en: serves /leer from memory, and leaves its log in a buffer
    es: atiende /leer desde la memoria y deja su log en un búfer
  must: [durable]
  mark: 72
  loses: { durable: 12, catches-up: 16 }
  edits:
    - replace: "    with open(ARCHIVO_LOG, \"a\") as file:\n        file.write(json.dumps(entry) + \"\\n\")\n        file.flush()\n        os.fsync(file.fileno())\n"
      with: "    file.write(json.dumps(entry) + \"\\n\")\n"
    - replace: "log = load()\n"
      with: "log = load()\nfile = open(ARCHIVO_LOG, \"a\")\n\n\n@web.route(\"GET\", \"/leer\")\ndef leer(request):\n    values = [entry[request.key] for entry in log if request.key in entry]\n    return (200, {\"valor\": values[-1]}) if values else (404, {})\n"

- name: counts-silence
  description:
    en: takes a follower that does not respond for one that confirms
    es: toma por confirmación el silencio de un seguidor
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: return status == 200
      with: return status != 500

- name: counts-refusal
  description:
    en: counts a follower that has refused a write because of a gap
    es: cuenta a un seguidor que rechazó una escritura por tener un hueco
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: return replicate(follower, body["length"])
      with: return True

- name: counts-living
  description:
    en: computes the minimum from the followers that respond to heartbeats
    es: calcula el mínimo con los seguidores que responden a los heartbeats
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: "log = load()\n"
      with: "log = load()\nsilent = {}\n"
    - replace: confirmations < MINIMUM
      with: '2 * confirmations < len(SEGUIDORES) - sum(silent.values())'
    - replace: '    if status != 200:'
      with: "    silent[node_url] = status != 200\n    if status != 200:"

- name: confirms-before-logging
  description:
    en: has followers that confirm first, and log a moment later
    es: tiene seguidores que confirman primero y registran poco después
  must: [minimum]
  mark: 36
  loses: { minimum: 36, catches-up: 28 }
  edits:
    - replace: "            append(entry)\n"
      with: "            log.append(entry)\n            threading.Timer(0.3, save, [entry]).start()\n"
    - replace: "def append(entry):\n"
      with: "def append(entry):\n    save(entry)\n    log.append(entry)\n\n\ndef save(entry):\n"
    - replace: "fileno())\n    log.append(entry)\n"
      with: "fileno())\n"

- name: follower-takes-writes
  description:
    en: accepts /escribir on a follower
    es: acepta /escribir en un seguidor
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: 'if not ES_LIDER:'
      with: 'if False:'

- name: logs-refused-write
  description:
    en: logs a write that it refuses with a 403
    es: registra una escritura que rechaza con un 403
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: "    if not ES_LIDER:\n"
      with: "    if not ES_LIDER:\n        append(request.body)\n"

- name: leader-takes-replicas
  description:
    en: accepts /replicar on the leader
    es: acepta /replicar en el líder
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: "    if ES_LIDER:\n"
      with: "    if False:\n"

- name: refuses-logged-write
  description:
    en: responds 403 to a write that it has logged, but that lacks confirmations
    es: responde 403 a una escritura que registró, pero a la que le faltan confirmaciones
  must: [minimum]
  mark: 64
  loses: { minimum: 36 }
  edits:
    - replace: return 500,
      with: return 403,

- name: needs-first
  description:
    en: counts only the first follower
    es: cuenta solo al primer seguidor
  must: [available]
  mark: 56
  loses: { available: 16, catches-up: 28 }
  edits:
    - replace: sum(pool.map(
      with: next(pool.map(

- name: waits-too-long
  description:
    en: waits ten seconds for a follower
    es: espera diez segundos a un seguidor
  must: [available]
  mark: 84
  loses: { available: 16 }
  edits:
    - replace: '"entries": entries})'
      with: '"entries": entries}, timeout=10)'

- name: follower-empties-log
  description:
    en: empties the log of a follower when it starts
    es: vacía el log de un seguidor al arrancar
  must: [durable]
  mark: 88
  loses: { durable: 12 }
  edits:
    - replace: '"a+b"'
      with: '"a+b" if ES_LIDER else "w+b"'

- name: log-not-reloaded
  description:
    en: keeps its file, but numbers its writes from the start after a restart
    es: conserva su archivo, pero tras un reinicio numera las escrituras desde el principio
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: log = load()
      with: log = [] if ES_LIDER else load()

- name: catches-up-late
  description:
    en: sends a heartbeat only every 20 s
    es: envía un heartbeat solo cada 20 s
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: web.every(2,
      with: web.every(20,

- name: one-for-each-heartbeat
  description:
    en: sends one missed write with each heartbeat
    es: envía una sola escritura perdida con cada heartbeat
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: replicate(node_url, body["length"])
      with: 'web.send(node_url, "/replicar", {"start": body["length"], "entries": [log[body["length"]]]})'

- name: gives-up
  description:
    en: stops checking on a follower after ten missed heartbeats
    es: deja de consultar a un seguidor tras diez heartbeats sin respuesta
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: "log = load()\n"
      with: "log = load()\nmissed = []\n"
    - replace: print(f"no heartbeat from {node_url}")
      with: missed.append(node_url)
    - replace: elif ES_LIDER and
      with: elif ES_LIDER and missed.count(node_url) < 10 and

- name: reverses-batch
  description:
    en: logs the missed writes from the newest to the oldest
    es: registra las escrituras perdidas de la más nueva a la más antigua
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: request.body["entries"][known:]
      with: reversed(request.body["entries"][known:])

- name: logs-late-copy
  description:
    en: logs a write again when its message arrives late
    es: vuelve a registrar una escritura cuando su mensaje llega tarde
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: request.body["entries"][known:]
      with: request.body["entries"]

- name: sends-latest-values
  description:
    en: sends a follower that is behind only the latest value of each key
    es: envía a un seguidor atrasado solo el último valor de cada clave
  must: [catches-up]
  mark: 72
  loses: { catches-up: 28 }
  edits:
    - replace: 'def replicate(follower, start):'
      with: 'def replicate(follower, start, is_snapshot=False):'
    - replace: "        entries = log[start:]\n"
      with: "        entries = log[start:]\n    if is_snapshot:\n        latest = {tuple(entry): entry for entry in entries}\n        entries = [entry if entry is latest[tuple(entry)] else {} for entry in entries]\n"
    - replace: replicate(node_url, body["length"])
      with: replicate(node_url, body["length"], is_snapshot=True)
