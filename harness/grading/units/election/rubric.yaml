version: 1
title:
  en: Leader election behind a proxy
  es: Elección de líder tras un proxy
model: leader-follower
durable: true
proxy: { count: 1 }
options: { failover: highest-log, reads: any }
runtime: auto
# Not from apt: servers hang with the python3-grpcio of Ubuntu 22.04, Gradescope's default (Launchpad bug 1971114).
packages: { pip: [grpcio, grpcio-tools] }
# Runs are drawn from these conditions, and checked against the items' promises. Deadlines include the statement's margin of 2 s.
conditions:
  runs: 20
  overlap: 5
  faults: [partition, one-way, slow, pause, kill]
  killedMax: 2
  delayMaxMs: 2500
  sizes: { updates: 150, backlog: 120, keys: 150, keyLength: 40, value: 1000000000, quietSeconds: 30 }
items:
  - id: starts
    title:
      en: Starts, and serves a write and a read
      es: Arranca y atiende una escritura y una lectura
    points: 5
    tests: [write-and-read]
    hints:
      - en: A read may go to a follower. How does it learn that a write is confirmed, if no other write follows?
        es: Una lectura puede ir a un seguidor. ¿Cómo sabe este que una escritura está confirmada, si no llega ninguna otra?
  - id: available
    title:
      en: Node 1 leads first, and replicates with one follower away
      es: El nodo 1 es el primer líder, y replica con un seguidor ausente
    points: 8
    tests: [not-replicated, follower-lost]
    requires: [starts]
    promises:
      - { rule: answered, seconds: 7 }
      - { rule: served, nodes: 3, seconds: 12 }
    hints:
      - en: The leader copies writes to the followers, and the proxy keeps none.
        es: El líder copia las escrituras a los seguidores, y el proxy no guarda ninguna.
      - en: Neither the leader nor the proxy may wait long for a node that is silent.
        es: Ni el líder ni el proxy deben esperar mucho a un nodo que calla.
        after: [partition, pause, kill, slow]
  - id: takes-over
    title:
      en: A new leader takes over, and shows the last write
      es: Un nuevo líder toma el relevo y muestra la última escritura
    points: 32
    tests: [not-replicated, leaders-in-turn, successor-hides-write]
    requires: [starts]
    promises:
      - { rule: recovers, of: update, seconds: 12 }
    hints:
      - en: Add up the time to notice the silence, to vote, and for the proxy to try each node. Can a node that has voted once vote in the next election? How does a new leader confirm what its predecessor wrote?
        es: Suma el tiempo para notar el silencio, para votar y para que el proxy pruebe cada nodo. ¿Puede un nodo que ya votó votar en la siguiente elección? ¿Cómo confirma un líder nuevo lo que escribió el anterior?
        after: [partition, pause, kill, slow]
  - id: keeps
    title:
      en: No acknowledged write is lost
      es: No se pierde ninguna escritura confirmada
    points: 25
    tests:
      [
        acknowledged-alone,
        majority-restarts,
        stale-node-elected,
        conflicting-logs,
        replaced-write,
        rival-leaders,
      ]
    requires: [starts]
    promises:
      - { rule: written }
      - { rule: refused, of: update }
      # 10 s for an election, and 3 s to show a write.
      - { rule: stored, nodes: 1, seconds: 15 }
    hints:
      - en: Follow the missing write. Which disks had it when it was acknowledged?
        es: Sigue la escritura perdida. ¿En qué discos estaba al confirmarse?
      - en: Can a node that lacks the write get a vote? A longer log need not be a later one.
        es: ¿Puede recibir un voto un nodo que no tiene la escritura? Un log más largo no siempre es más reciente.
        after: [partition, pause, kill, slow]
  - id: steps-down
    title:
      en: A replaced leader steps down
      es: Un líder reemplazado deja de serlo
    points: 20
    tests: [not-replicated, old-leader-stays]
    requires: [starts]
    hints:
      - en: The old leader still believes that it leads. What makes the proxy leave it, and what tells it later that it has been replaced?
        es: El líder antiguo aún cree que lo es. ¿Qué hace que el proxy lo abandone, y qué le indica después que fue reemplazado?
        after: [partition, pause, slow]
  - id: catches-up
    title:
      en: A node that returns catches up
      es: Un nodo que vuelve se pone al día
    points: 10
    tests: [not-replicated, restarts-behind]
    requires: [starts]
    promises:
      - { rule: recovers, of: read, nodes: 1, seconds: 12 }
      - { rule: delivered, seconds: 15 }
      - { rule: agreed, seconds: 15 }
    hints:
      - en: What does a heartbeat tell the leader about a follower, and the follower about the confirmed writes? The proxy may have only that node to read from.
        es: ¿Qué le dice un heartbeat al líder sobre un seguidor, y al seguidor sobre las escrituras confirmadas? Puede que el proxy solo pueda leer de ese nodo.
