version: 1
title:
  en: Quorums
  es: Quórums
model: quorum
durable: false
runtime: auto
# Runs are drawn from these conditions, and checked against the items' promises. Deadlines include the statement's margin of 2 s.
conditions:
  runs: 18
  overlap: 5
  faults: [partition, one-way, slow, pause]
  sizes: { updates: 130, backlog: 120, keys: 130, keyLength: 40, value: 1000000000, quietSeconds: 70 }
items:
  - id: starts
    title:
      en: Starts, and serves a write and a read
      es: Arranca y atiende una escritura y una lectura
    points: 8
    tests: [write-and-read]
    hints:
      - en: Start three nodes with the command of the interface, and send one of them the two requests by hand.
        es: Arranca tres nodos con el comando de la interfaz y envía a mano las dos solicitudes a uno de ellos.
  - id: majority
    title:
      en: A write needs W confirmations
      es: Una escritura necesita W confirmaciones
    points: 24
    tests: [writes-need-quorum]
    requires: [starts]
    promises:
      - { rule: refused, of: update, levels: [QUORUM] }
      - { rule: stored }
    hints:
      - en: What exactly do you count as a confirmation?
        es: ¿Qué cuentas exactamente como confirmación?
      - en: An isolated node has to refuse in time, however long it has been alone.
        es: Un nodo aislado debe rechazar a tiempo, por mucho que lleve solo.
        after: [partition]
  - id: reads
    title:
      en: A read returns the newest of R copies
      es: Una lectura devuelve la más reciente de R copias
    points: 28
    tests: [reads-need-quorum]
    requires: [starts]
    promises:
      - { rule: refused, of: read, levels: [QUORUM] }
      - { rule: written }
      - { rule: fresh, levels: [QUORUM] }
      - { rule: own-writes }
      - { rule: monotonic }
    hints:
      - en: Does the later of two writes within one second get a later timestamp? The outdated copy may be the node's own or its peer's, and may be missing. Can one node alone know that a key does not exist?
        es: De dos escrituras en un mismo segundo, ¿recibe la última una marca de tiempo posterior? La copia atrasada puede ser la propia o la de otro nodo, y puede faltar. ¿Puede un nodo saber por sí solo que una clave no existe?
  - id: available
    title:
      en: Serves requests with one node away
      es: Atiende solicitudes con un nodo ausente
    points: 16
    tests: [serves-without-each-node]
    requires: [starts]
    promises:
      - { rule: answered, seconds: 7 }
      - { rule: served, seconds: 12, levels: [QUORUM] }
    hints:
      - en: This counts only once nodes exchange writes. Which responses count towards a quorum?
        es: Solo cuenta si los nodos intercambian escrituras. ¿Qué respuestas cuentan para el quórum?
      - en: How long do you wait for a silent node?
        es: ¿Cuánto esperas a un nodo que calla?
        after: [partition, pause, slow]
  - id: repair
    title:
      en: 'Challenge: read repair'
      es: 'Desafío: reparación de lectura (read repair)'
    points: 8
    tests: [read-repairs-copies, read-repairs-each-copy]
    requires: [starts]
    # A wrong repair, or a wrong hint, may replace a newer value.
    excuses: [monotonic, own-writes, stored, fresh, delivered]
    promises:
      - { rule: repaired, seconds: 3 }
    hints:
      - en: List the ways in which a copy can be outdated, and the nodes that can hold it. There may be several in one read.
        es: Enumera las formas en que una copia puede estar atrasada, y los nodos que pueden tenerla. Puede haber varias en una misma lectura.
  - id: levels
    title:
      en: 'Challenge: the levels ONE, QUORUM and ALL'
      es: 'Desafío: los niveles ONE, QUORUM y ALL'
    points: 8
    tests: [one-and-default, all-and-default, large-write-quorum, large-read-quorum]
    requires: [starts]
    conditions:
      levels: [ONE, QUORUM, ALL]
      options: [{ r: 2, w: 2 }, { r: 1, w: 3 }, { r: 2, w: 2 }, { r: 3, w: 1 }, { r: 2, w: 2 }]
    promises:
      - { rule: refused, levels: [ONE, ALL] }
      - { rule: served, seconds: 12, levels: [ONE, ALL] }
      - { rule: fresh, levels: [ONE, ALL] }
    hints:
      - en: Reads have a level too, and R and W are not always 2. A level says how many nodes to wait for, not how many to write to.
        es: Las lecturas también tienen nivel, y R y W no siempre valen 2. El nivel dice a cuántos nodos esperar, no en cuántos escribir.
  - id: handoff
    title:
      en: 'Challenge: hinted handoff'
      es: 'Desafío: entrega diferida (hinted handoff)'
    points: 8
    tests: [hands-off-in-time]
    requires: [starts]
    excuses: [monotonic, own-writes, stored, fresh, repaired]
    promises:
      - { rule: delivered, seconds: 32 }
    hints:
      - en: When may a node forget a hint? By the time that it is delivered, its key may have a newer value, and another peer may be away.
        es: ¿Cuándo puede un nodo olvidar una escritura pendiente? Cuando la entregue, su clave puede tener un valor más reciente, y puede faltar otro nodo.
        after: [partition, pause, kill, slow]
