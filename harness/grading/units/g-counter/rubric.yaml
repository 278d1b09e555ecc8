version: 1
title:
  en: G-Counter
  es: Contador G-Counter
model: crdt
durable: false
runtime: auto
items:
  - id: starts
    title:
      en: Starts, and serves an increment and a read
      es: Arranca y atiende un incremento y una lectura
    points: 8
    tests: [count-and-read]
  - id: sum
    title:
      en: Concurrent increments add up
      es: Los incrementos concurrentes se suman
    points: 40
    tests: [sum-overwritten, additions-at-once]
    requires: [starts]
  - id: once
    title:
      en: A repeated synchronization counts once
      es: Una sincronización repetida cuenta una sola vez
    points: 24
    tests: [counted-twice]
    requires: [starts]
  - id: catches-up
    title:
      en: A node gets the increments that it missed
      es: Un nodo recibe los incrementos que se perdió
    points: 28
    tests: [missed-additions]
    requires: [starts]
