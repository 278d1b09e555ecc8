- name: needs-all
  description:
    en: needs every node to store a write
    es: necesita que todos los nodos guarden una escritura
  must: [available, takes-over]
  may: [keeps, steps-down, catches-up]
  edits:
    - replace: '[-MAJORITY]'
      with: '[0]'

- name: stale-leader-cached
  description:
    en: has a proxy that keeps writing to the first leader
    es: tiene un proxy que sigue escribiendo en el primer líder
  must: [takes-over, steps-down]
  may: [keeps, catches-up]
  edits:
    - replace: '[self.leader, *self.followers()]'
      with: '[self.leader]'

- name: acknowledges-at-once
  description:
    en: acknowledges a write before it is replicated
    es: confirma una escritura antes de replicarla
  must: [keeps]
  may: [steps-down]
  edits:
    - replace: 'changed.wait_for(lambda: node.committed >= length, 1)'
      with: 'True'

- name: no-election-restriction
  description:
    en: votes for a candidate whose log is behind
    es: vota por un candidato cuyo log está atrasado
  must: [keeps]
  edits:
    - replace: not (is_free and is_current)
      with: not is_free

- name: votes-twice
  description:
    en: votes for two candidates in one term
    es: vota por dos candidatos en un mismo término
  must: [keeps]
  edits:
    - replace: ' and node.voted_for in (None, request.candidate)'
      with: ''

- name: never-loads
  description:
    en: saves its log, but does not read it at a restart
    es: guarda su log, pero no lo lee al reiniciarse
  must: [keeps]
  may: [catches-up]
  edits:
    - replace: self.term, self.voted_for, self.log = json.load(file)
      with: self.term, self.voted_for, _ = json.load(file)

- name: never-steps-down
  description:
    en: ignores later terms while it leads
    es: ignora los términos posteriores mientras es líder
  must: [steps-down]
  may: [keeps]
  edits:
    - replace: 'if term > self.term:'
      with: 'if term > self.term and self.role != "leader":'

- name: catches-up-on-write
  description:
    en: sends missed entries only while a write is waiting
    es: envía las entradas perdidas solo mientras hay una escritura en espera
  must: [catches-up]
  edits:
    - replace: entries=node.log[start:],
      with: entries=node.log[start:] if node.committed < len(node.log) else [],
    - replace: len(node.log) > end,
      with: len(node.log) > max(end, node.committed),
