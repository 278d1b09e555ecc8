- name: needs-all
  description:
    en: needs every node to store a write
    es: necesita que todos los nodos guarden una escritura
  must: [available, takes-over, steps-down]
  mark: 40
  loses: { available: 8, takes-over: 32, steps-down: 20 }
  edits:
    - replace: '[-MAJORITY]'
      with: '[0]'

- name: stale-leader-cached
  description:
    en: has a proxy that keeps writing to the first leader
    es: tiene un proxy que sigue escribiendo en el primer líder
  must: [takes-over, steps-down]
  mark: 48
  loses: { takes-over: 32, steps-down: 20 }
  edits:
    - replace: '[self.leader, *self.followers()]'
      with: '[self.leader]'

- name: acknowledges-at-once
  description:
    en: acknowledges a write before it is replicated
    es: confirma una escritura antes de replicarla
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: 'changed.wait_for(lambda: node.committed >= length, 1)'
      with: 'True'

- name: no-election-restriction
  description:
    en: votes for a candidate whose log is behind
    es: vota por un candidato cuyo log está atrasado
  must: [keeps]
  mark: 68
  loses: { takes-over: 7, keeps: 25 }
  edits:
    - replace: not (is_free and is_current)
      with: not is_free

- name: votes-twice
  description:
    en: votes for two candidates in one term
    es: vota por dos candidatos en un mismo término
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: ' and node.voted_for in (None, request.candidate)'
      with: ''

- name: never-loads
  description:
    en: saves its log, but does not read it at a restart
    es: guarda su log, pero no lo lee al reiniciarse
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: self.term, self.voted_for, self.log = json.load(file)
      with: self.term, self.voted_for, _ = json.load(file)

- name: never-steps-down
  description:
    en: ignores later terms while it leads
    es: ignora los términos posteriores mientras es líder
  must: [steps-down]
  mark: 68
  loses: { takes-over: 12, steps-down: 20 }
  edits:
    - replace: 'if term > self.term:'
      with: 'if term > self.term and self.role != "leader":'

- name: catches-up-on-write
  description:
    en: sends missed entries only while a write is waiting
    es: envía las entradas perdidas solo mientras hay una escritura en espera
  must: [catches-up]
  mark: 90
  loses: { catches-up: 10 }
  edits:
    - replace: entries=node.log[start:],
      with: entries=node.log[start:] if node.committed < len(node.log) else [],
    - replace: len(node.log) > end,
      with: len(node.log) > max(end, node.committed),

- name: data-in-proxy
  description:
    en: keeps the values in the proxy
    es: guarda los valores en el proxy
  must: [available, takes-over, keeps, steps-down, catches-up]
  mark: 5
  loses: { available: 8, takes-over: 32, keeps: 25, steps-down: 20, catches-up: 10 }
  skips: nodes
  edits:
    - replace: "        self.leader = nodes[0]\n"
      with: "        self.values = {}\n"
    - replace: "import kv_pb2_grpc\nimport rpc\n\nparser = argparse.ArgumentParser()\nparser.add_argument(\"--port\""
      with: "import kv_pb2\nimport kv_pb2_grpc\nimport rpc\n\nparser = argparse.ArgumentParser()\nparser.add_argument(\"--port\""
    - replace: '        for node in [*self.followers(), self.leader]:'
      with: "        return kv_pb2.ReadResponse(value=self.values.get(request.key, \"\"))\n        for node in []:"
    - replace: '        for node in [self.leader, *self.followers()]:'
      with: "        self.values[request.key] = request.value\n        return kv_pb2.WriteResponse()\n        for node in []:"

- name: never-elects
  description:
    en: replicates, but holds no elections
    es: replica, pero no celebra elecciones
  must: [takes-over, steps-down]
  mark: 48
  loses: { takes-over: 32, steps-down: 20 }
  skips: subject
  edits:
    - replace: "in_background(watch_leader)\n"
      with: ''
    - replace: '        elif args.id == 1:'
      with: '        if args.id == 1:'

- name: second-leads-first
  description:
    en: starts with node 2 as the leader
    es: empieza con el nodo 2 como líder
  must: [available]
  mark: 92
  loses: { available: 8 }
  edits:
    - replace: 'elif args.id == 1:'
      with: 'elif args.id == 2:'

- name: reads-one-follower
  description:
    en: has a proxy that reads only from one follower
    es: tiene un proxy que lee de un solo seguidor
  must: [available, catches-up]
  mark: 82
  loses: { available: 8, catches-up: 10 }
  edits:
    - replace: '[*self.followers(), self.leader]'
      with: self.followers()[:1]

- name: never-reads-leader
  description:
    en: has a proxy that never reads from the leader
    es: tiene un proxy que nunca lee del líder
  must: [catches-up]
  mark: 90
  loses: { catches-up: 10 }
  edits:
    - replace: '[*self.followers(), self.leader]'
      with: self.followers()

- name: waits-for-frozen
  description:
    en: has a proxy that waits a minute for a write
    es: tiene un proxy que espera un minuto por una escritura
  must: [takes-over]
  mark: 68
  loses: { takes-over: 32 }
  edits:
    - replace: timeout=1.5
      with: timeout=60

- name: elects-late
  description:
    en: starts an election only after 15 to 20 s
    es: inicia una elección solo tras 15 a 20 s
  must: [takes-over, steps-down]
  mark: 48
  loses: { takes-over: 32, steps-down: 20 }
  edits:
    - replace: '(1.5, 3)'
      with: '(15, 20)'

- name: elects-once
  description:
    en: holds no second election
    es: no celebra una segunda elección
  must: [takes-over]
  mark: 48
  loses: { takes-over: 32, steps-down: 20 }
  edits:
    - replace: "if node.role != \"leader\":\n                    node.campaign()"
      with: "if node.role != \"leader\" and node.term_at(len(node.log)) < 2:\n                    node.campaign()"

- name: waits-for-next-write
  description:
    en: has a new leader that commits earlier entries only with the next write
    es: tiene un nuevo líder que confirma las entradas anteriores solo con la siguiente escritura
  must: [takes-over]
  mark: 68
  loses: { takes-over: 32 }
  edits:
    - replace: self.append("", "")
      with: changed.notify_all()

- name: acknowledges-timeout
  description:
    en: acknowledges a write when its wait for a majority runs out
    es: confirma una escritura cuando se agota su espera por una mayoría
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: 'not is_committed or '
      with: ''

- name: acknowledges-replaced
  description:
    en: acknowledges a write whose place in the log another has taken
    es: confirma una escritura cuyo lugar en el log ocupó otra
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: ' or node.term_at(length) != term'
      with: ''

- name: follower-does-not-save
  description:
    en: has followers that keep new entries only in memory
    es: tiene seguidores que guardan las entradas nuevas solo en memoria
  must: [keeps]
  mark: 68
  loses: { takes-over: 7, keeps: 25 }
  edits:
    - replace: "= entries\n                node.save()\n"
      with: "= entries\n"

- name: leader-does-not-save
  description:
    en: has a leader that keeps new entries only in memory
    es: tiene un líder que guarda las entradas nuevas solo en memoria
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: "value})\n        self.save()\n"
      with: "value})\n"

- name: longer-log-wins
  description:
    en: compares only the lengths of the logs in an election
    es: compara solo la longitud de los logs en una elección
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: '(request.last_term, request.length) >= (node.term_at(len(node.log)), len(node.log))'
      with: request.length >= len(node.log)

- name: last-term-wins
  description:
    en: compares only the last terms of the logs in an election
    es: compara solo el último término de los logs en una elección
  must: [keeps]
  mark: 68
  loses: { takes-over: 7, keeps: 25 }
  edits:
    - replace: '(request.last_term, request.length) >= (node.term_at(len(node.log)), len(node.log))'
      with: request.last_term >= node.term_at(len(node.log))

- name: never-truncates
  description:
    en: keeps entries that conflict with those of the leader
    es: conserva las entradas que contradicen las del líder
  must: [keeps]
  mark: 55
  loses: { keeps: 25, steps-down: 20 }
  edits:
    - replace: node.log[request.start:] = entries
      with: node.log += entries[len(node.log) - request.start:]

- name: ignores-previous-term
  description:
    en: appends entries without comparing the one before them
    es: añade entradas sin comparar la que las precede
  must: [keeps]
  mark: 75
  loses: { keeps: 25 }
  edits:
    - replace: ' or node.term_at(request.start) != request.previous_term'
      with: ''

- name: obeys-old-leader
  description:
    en: accepts entries from a leader of an earlier term
    es: acepta entradas de un líder de un término anterior
  must: [keeps]
  mark: 68
  loses: { takes-over: 7, keeps: 25 }
  edits:
    - replace: 'if request.term != node.term:'
      with: 'if False:'

- name: leads-after-restart
  description:
    en: makes node 1 the leader whenever it starts
    es: hace líder al nodo 1 cada vez que arranca
  must: [keeps]
  mark: 65
  loses: { keeps: 25, catches-up: 10 }
  edits:
    - replace: '        elif args.id == 1:'
      with: '        if args.id == 1:'

- name: one-for-each-heartbeat
  description:
    en: sends a node that is behind one entry with each heartbeat
    es: envía a un nodo atrasado una sola entrada con cada heartbeat
  must: [catches-up]
  mark: 68
  loses: { takes-over: 22, catches-up: 10 }
  edits:
    - replace: entries=node.log[start:],
      with: entries=node.log[start:start + 1],
    - replace: len(node.log) > end,
      with: len(node.log) == end + 1,

- name: only-leader-reads
  description:
    en: serves reads only on the leader
    es: atiende lecturas solo en el líder
  must: [catches-up]
  mark: 90
  loses: { catches-up: 10 }
  edits:
    - replace: '            values = {'
      with: "            if node.role != \"leader\":\n                context.abort(grpc.StatusCode.UNAVAILABLE, \"not the leader\")\n            values = {"
