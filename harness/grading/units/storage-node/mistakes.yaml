- name: counts-itself
  description:
    en: counts the leader as one of the confirmations
    es: cuenta al líder como una de las confirmaciones
  must: [minimum]
  edits:
    - replace: confirmations < MINIMUM
      with: 1 + confirmations < MINIMUM

- name: never-replicates
  description:
    en: sends nothing to its followers
    es: no envía nada a sus seguidores
  must: [minimum, catches-up]
  edits:
    - replace: json.loads(os.environ["SEGUIDORES"]) if ES_LIDER else []
      with: '[]'

- name: needs-all
  description:
    en: needs a confirmation from every follower
    es: necesita la confirmación de todos los seguidores
  must: [available]
  may: [catches-up]
  edits:
    - replace: (len(SEGUIDORES) + 1) // 2
      with: len(SEGUIDORES)

- name: stops-at-minimum
  description:
    en: stops sending a write once it has the minimum of confirmations
    es: deja de enviar una escritura al alcanzar el mínimo de confirmaciones
  must: [catches-up]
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
  edits:
    - replace: '"a+b"'
      with: '"w+b"'

- name: catches-up-on-write
  description:
    en: sends missed writes only along with the next one
    es: envía las escrituras perdidas solo junto con la siguiente
  must: [catches-up]
  edits:
    - replace: replicate(node_url, body["length"])
      with: pass
