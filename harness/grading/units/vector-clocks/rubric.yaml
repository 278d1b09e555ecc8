version: 1
title:
  en: Vector clocks
  es: Relojes vectoriales
model: eventual
durable: false
runtime: auto
# Runs are drawn from these conditions, and checked against the items' promises. Deadlines include the statement's margin of 2 s.
conditions:
  runs: 19
  data: causal
  overlap: 5
  faults: [partition, one-way, slow, clock]
  sizes: { updates: 200, backlog: 160, keys: 150, keyLength: 40, value: 1000000000, quietSeconds: 40 }
items:
  - id: starts
    title:
      en: Starts, and serves a write and a read
      es: Arranca y atiende una escritura y una lectura
    points: 8
    tests: [write-and-read]
    hints:
      - en: Start one node with the command of the interface, and send it the two requests by hand. Its peers may not be up yet.
        es: Arranca un nodo con el comando de la interfaz y envíale a mano las dos solicitudes. Puede que los demás aún no estén activos.
  - id: alone
    title:
      en: An isolated node keeps serving
      es: Un nodo aislado sigue atendiendo
    points: 12
    tests: [each-serves-alone]
    requires: [starts]
    promises:
      - { rule: answered, seconds: 7 }
      - { rule: served, nodes: 1 }
    hints:
      - en: This counts only once nodes exchange writes.
        es: Solo cuenta si los nodos intercambian escrituras.
      - en: What does a client's request wait for while another node is silent?
        es: ¿A qué espera la solicitud de un cliente mientras otro nodo calla?
        after: [partition, slow]
  - id: agrees
    title:
      en: A node gets the writes that it missed
      es: Un nodo recibe las escrituras que se perdió
    points: 20
    tests: [agrees-in-time]
    requires: [starts]
    promises:
      - { rule: delivered, seconds: 12 }
    hints:
      - en: Follow the missing write. Which message should have carried it? Was that message sent, and was it applied?
        es: Sigue la escritura que falta. ¿Qué mensaje debía llevarla? ¿Se envió ese mensaje, y se aplicó?
      - en: A link may stay cut for long, and no write may follow. Who sends the missed versions then, and does one failed peer stop it?
        es: Un enlace puede seguir cortado mucho tiempo, y quizá no llegue otra escritura. ¿Quién envía entonces las versiones perdidas? ¿Lo detiene un nodo que falla?
        after: [partition]
  - id: keeps
    title:
      en: An older write never replaces a later one
      es: Una escritura antigua nunca reemplaza a otra posterior
    points: 24
    tests: [later-write-wins, older-comes-late]
    requires: [starts]
    promises:
      - { rule: written }
      - { rule: own-writes }
      - { rule: monotonic }
    hints:
      - en: The node may know more than the client, or the client more than the node. Also check what JSON does to the ids in a clock.
        es: El nodo puede saber más que el cliente, o el cliente más que el nodo. Comprueba también qué hace JSON con los ids de un reloj.
  - id: conflicts
    title:
      en: Concurrent writes converge, never on an overwritten value
      es: Las escrituras concurrentes convergen, nunca en un valor sobrescrito
    points: 20
    tests: [conflicts-settle]
    requires: [starts]
    promises:
      - { rule: agreed, seconds: 12 }
    hints:
      - en: Take three versions, of which one overwrites another, and apply your rule in every order. Is the result always the same, and never the overwritten one?
        es: Toma tres versiones, una de las cuales sobrescribe a otra, y aplica tu regla en todos los órdenes. ¿Sale siempre la misma, y nunca la sobrescrita?
  - id: clocks
    title:
      en: Concurrent writes return incomparable clocks
      es: Las escrituras concurrentes devuelven relojes incomparables
    points: 16
    tests: [clocks-compare]
    requires: [starts]
    promises:
      - { rule: clocks }
    hints:
      - en: Any two numbers are comparable. What must each of two clocks have that the other lacks?
        es: Dos números siempre son comparables. ¿Qué debe tener cada uno de dos relojes que le falte al otro?
