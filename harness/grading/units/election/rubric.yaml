version: 1
title:
  en: Leader election behind a proxy
  es: Elección de líder tras un proxy
model: leader-follower
durable: true
options: { failover: highest-log, reads: any }
runtime: auto
items:
  - id: starts
    title:
      en: Starts, and serves a write and a read
      es: Arranca y atiende una escritura y una lectura
    points: 10
    tests: [write-and-read]
  - id: available
    title:
      en: Serves requests with one follower away
      es: Atiende solicitudes con un seguidor ausente
    points: 15
    tests: [follower-down, one-node-silent]
    requires: [starts]
  - id: takes-over
    title:
      en: A new leader takes over
      es: Un nuevo líder toma el relevo
    points: 25
    tests: [leader-down, one-node-down]
    requires: [starts]
  - id: keeps
    title:
      en: No acknowledged write is lost
      es: No se pierde ninguna escritura confirmada
    points: 25
    tests: [lost-with-leader, lost-in-election, lost-to-rival]
    requires: [starts]
  - id: steps-down
    title:
      en: A replaced leader steps down
      es: Un líder reemplazado deja de serlo
    points: 10
    tests: [two-leaders-stay]
    requires: [starts]
  - id: catches-up
    title:
      en: A node that returns catches up
      es: Un nodo que vuelve se pone al día
    points: 15
    tests: [returns-behind]
    requires: [starts]
