- name: no-tie-break
  description:
    en: keeps its own value when two clocks are concurrent
    es: conserva su propio valor cuando dos relojes son concurrentes
  must: [conflicts]
  edits:
    - replace: return max(own, received, key=rank)
      with: return own

- name: first-key-tie-break
  description:
    en: breaks a tie by the id of the node that receives the version, and merges the clocks
    es: desempata según el id del nodo que recibe la versión, y fusiona los relojes
  must: [conflicts]
  edits:
    - replace: return max(own, received, key=rank)
      with: |-
        kept = own if args.id > int(next(iter(received["vector_clock"]))) else received
            return {**kept, "vector_clock": merged(own["vector_clock"], received["vector_clock"])}

- name: last-arrival-wins
  description:
    en: takes every version that arrives, without comparing clocks
    es: acepta toda versión que llega, sin comparar los relojes
  must: [keeps]
  may: [agrees, conflicts]
  edits:
    - replace: winner(versions.get(key, received), received)
      with: received

- name: wall-clock
  description:
    en: orders writes by the time of day
    es: ordena las escrituras por la hora del sistema
  must: [keeps]
  edits:
    - replace: import threading
      with: import threading, time
    - replace: '"writer": args.id'
      with: '"time": [time.time(), args.id]'
    - replace: winner(versions.get(key, received), received)
      with: 'max(versions.get(key, received), received, key=lambda version: version["time"])'

- name: sends-once
  description:
    en: sends each write once, and never again
    es: envía cada escritura una sola vez y nunca la reenvía
  must: [agrees]
  may: [conflicts, keeps]
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: 'return 200, {"status": "success", "vector_clock"'
      with: |-
        for peer in peers:
                web.send(peer, "/sync", {key: versions[key]})
            return 200, {"status": "success", "vector_clock"

- name: needs-a-peer
  description:
    en: rejects a write unless another node responds
    es: rechaza una escritura si no responde ningún otro nodo
  must: [alone]
  may: [conflicts, keeps]
  edits:
    - replace: key = request.body["key"]
      with: |-
        key = request.body["key"]
            if all(web.send(peer, "/sync", {})[0] is None for peer in peers):
                return 503, {"error": "no peer"}
