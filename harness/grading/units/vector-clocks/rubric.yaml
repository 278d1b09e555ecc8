version: 1
title:
  en: Vector clocks
  es: Relojes vectoriales
model: eventual
durable: false
runtime: auto
items:
  - id: starts
    title:
      en: Starts, and serves a write and a read
      es: Arranca y atiende una escritura y una lectura
    points: 8
    tests: [write-and-read]
  - id: alone
    title:
      en: An isolated node keeps serving
      es: Un nodo aislado sigue atendiendo
    points: 12
    tests: [answers-alone]
    requires: [starts]
  - id: agrees
    title:
      en: A node gets the writes that it missed
      es: Un nodo recibe las escrituras que se perdió
    points: 20
    tests: [missed-while-away]
    requires: [starts]
  - id: keeps
    title:
      en: An older write never replaces a later one
      es: Una escritura antigua nunca reemplaza a otra posterior
    points: 28
    tests: [older-wins, older-arrives, copy-wins, clock-decides]
    requires: [starts]
  - id: conflicts
    title:
      en: Concurrent writes converge
      es: Las escrituras concurrentes convergen
    points: 32
    tests: [conflict, conflict-of-three]
    requires: [starts]
