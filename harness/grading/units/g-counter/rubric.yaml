version: 1
title:
  en: G-Counter
  es: Contador G-Counter
model: crdt
durable: false
runtime: auto
# Runs are drawn from these conditions, and checked against the items' promises. Deadlines include the statement's margin of 2 s.
conditions:
  runs: 18
  data: counter
  overlap: 5
  faults: [partition, one-way, slow]
  sizes: { updates: 300, backlog: 160, value: 1000000, quietSeconds: 40 }
items:
  - id: starts
    title:
      en: Starts, and serves an increment and a read
      es: Arranca y atiende un incremento y una lectura
    points: 8
    tests: [count-and-read]
    hints:
      - en: Start one node with the command of the interface, and send it the two requests by hand. Its peers may not be up yet.
        es: Arranca un nodo con el comando de la interfaz y envíale a mano las dos solicitudes. Puede que los demás aún no estén activos.
  - id: sum
    title:
      en: Concurrent increments add up
      es: Los incrementos concurrentes se suman
    points: 40
    tests: [increments-add-up, additions-at-once]
    requires: [starts]
    promises:
      - { rule: answered, seconds: 7 }
      - { rule: served, nodes: 1 }
      - { rule: own-writes }
      - { rule: monotonic }
    hints:
      - en: Two isolated nodes count 10 and 100. What must each keep, so that both reach 110 even if an old message arrives?
        es: Dos nodos aislados cuentan 10 y 100. ¿Qué debe guardar cada uno para que ambos lleguen a 110, aunque reciban un mensaje antiguo?
        after: [partition, slow]
      - en: Requests overlap, and may lack the amount.
        es: Las solicitudes se solapan y pueden no traer la cantidad.
      - en: No request should wait for a silent peer.
        es: Ninguna solicitud debe esperar a un nodo que calla.
        after: [partition, slow]
  - id: once
    title:
      en: A repeated synchronization counts once
      es: Una sincronización repetida cuenta una sola vez
    points: 24
    tests: [increments-count-once]
    requires: [starts]
    promises:
      - { rule: written }
    hints:
      - en: A request without a response may have arrived. Does your state change if it merges the same message twice?
        es: Una solicitud sin respuesta puede haber llegado. ¿Cambia tu estado si fusiona dos veces el mismo mensaje?
  - id: catches-up
    title:
      en: A node gets the increments that it missed
      es: Un nodo recibe los incrementos que se perdió
    points: 28
    tests: [increments-arrive-in-time]
    requires: [starts]
    promises:
      - { rule: delivered, seconds: 12 }
    hints:
      - en: Follow the missing increment. Which message should have carried it? Was that message sent, and was it applied?
        es: Sigue el incremento que falta. ¿Qué mensaje debía llevarlo? ¿Se envió ese mensaje, y se aplicó?
      - en: A link may stay cut for long, and no increment may follow. Who sends the missed ones then, and does one failed peer stop it?
        es: Un enlace puede seguir cortado mucho tiempo, y quizá no llegue otro incremento. ¿Quién envía entonces los perdidos? ¿Lo detiene un nodo que falla?
        after: [partition]
