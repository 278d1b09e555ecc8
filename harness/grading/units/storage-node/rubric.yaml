version: 1
title:
  en: Leader and followers
  es: Líder y seguidores
model: leader-follower
durable: true
# A follower may catch up with a heartbeat, every five seconds.
pace: { convergenceSeconds: 5 }
runtime: auto
# Runs are drawn from these conditions, and checked against the items' promises. Deadlines include the statement's margin of 2 s.
conditions:
  runs: 18
  data: log
  overlap: 5
  faults: [partition, one-way, slow, pause, kill]
  options: [{ failover: none, reads: any }]
  sizes: { updates: 130, backlog: 120, keys: 130, keyLength: 40, value: 1000000000, quietSeconds: 20 }
items:
  - id: starts
    title:
      en: Starts, and logs a write
      es: Arranca y registra una escritura
    points: 8
    tests: [write-and-read]
    promises:
      - { rule: own-writes, unless: [kill] }
      - { rule: logged, unless: [kill] }
    hints:
      - en: Each write must be a line of JSON in log_NODE_ID.txt before you respond.
        es: Cada escritura debe ser una línea JSON de log_NODE_ID.txt antes de responder.
  - id: minimum
    title:
      en: Only the leader takes a write, with the minimum of confirmations
      es: Solo el líder acepta una escritura, con el mínimo de confirmaciones
    points: 36
    tests: [unlogged-write, wrong-role]
    requires: [starts]
    promises:
      - { rule: refused, of: update }
      - { rule: stored, unless: [kill] }
    hints:
      - en: Which responses of a follower prove that it has logged this very write? Check the statuses 403 and 500 too.
        es: ¿Qué respuestas de un seguidor demuestran que registró esta escritura en concreto? Revisa también los estados 403 y 500.
  - id: available
    title:
      en: Replicates writes with one follower away
      es: Replica escrituras con un seguidor ausente
    points: 16
    tests: [follower-away, one-node-silent]
    requires: [starts]
    promises:
      - { rule: answered, seconds: 7 }
      - { rule: served, of: update, seconds: 12 }
    hints:
      - en: Either follower may be the missing one, and a frozen one never responds. The other must still get the write.
        es: Puede faltar cualquiera de los seguidores, y uno congelado nunca responde. El otro debe recibir la escritura igualmente.
        after: [partition, pause, kill, slow]
  - id: durable
    title:
      en: The log survives a crash
      es: El log sobrevive a una caída
    points: 12
    tests: [log-lost]
    requires: [starts]
    promises:
      - { rule: stored, after: [kill] }
      - { rule: own-writes, after: [kill] }
      - { rule: monotonic, after: [kill] }
      - { rule: logged, after: [kill] }
    hints:
      - en: A killed node gets no chance to save anything. What is in its file then, and what does it do with that file when it starts?
        es: Un nodo que se cae no tiene ocasión de guardar nada. ¿Qué hay entonces en su archivo, y qué hace con él al arrancar?
        after: [kill]
  - id: catches-up
    title:
      en: Every follower gets every write, in order and in time
      es: Cada seguidor recibe todas las escrituras, en orden y a tiempo
    points: 28
    tests: [follower-outages, behind-after-restart, overtaken-write]
    requires: [starts]
    promises:
      - { rule: written }
      - { rule: monotonic, unless: [kill] }
      - { rule: delivered, seconds: 12, unless: [kill] }
      - { rule: agreed, seconds: 12, unless: [kill] }
      - { rule: logged, seconds: 12, unless: [kill] }
      - { rule: delivered, seconds: 60 }
      - { rule: agreed, seconds: 60 }
      - { rule: logged, seconds: 60 }
    hints:
      - en: How does the leader find out what a follower lacks, also after a restart? A write may arrive twice, or before an earlier one.
        es: ¿Cómo averigua el líder qué le falta a un seguidor, también tras un reinicio? Una escritura puede llegar dos veces, o antes que otra anterior.
