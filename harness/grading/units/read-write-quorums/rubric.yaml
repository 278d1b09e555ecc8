version: 1
title:
  en: Quorums
  es: Quórums
model: quorum
durable: false
runtime: auto
items:
  - id: starts
    title:
      en: Starts, and serves a write and a read
      es: Arranca y atiende una escritura y una lectura
    points: 8
    tests: [write-and-read]
  - id: majority
    title:
      en: A write needs W confirmations
      es: Una escritura necesita W confirmaciones
    points: 24
    tests: [no-majority, confirmed-too-early]
    requires: [starts]
  - id: reads
    title:
      en: A read returns the newest of R copies
      es: Una lectura devuelve la más reciente de R copias
    points: 28
    tests: [stale-read, replicas-differ]
    requires: [starts]
  - id: available
    title:
      en: Serves requests with one node away
      es: Atiende solicitudes con un nodo ausente
    points: 16
    tests: [one-node-away, one-node-silent, replica-lacks-key]
    requires: [starts]
  - id: repair
    title:
      en: 'Challenge: read repair'
      es: 'Desafío: reparación de lectura (read repair)'
    points: 8
    tests: [read-does-not-repair]
    requires: [starts]
  - id: levels
    title:
      en: 'Challenge: the levels ONE and ALL'
      es: 'Desafío: los niveles ONE y ALL'
    points: 8
    tests: [level-one, level-all]
    requires: [starts]
  - id: handoff
    title:
      en: 'Challenge: hinted handoff'
      es: 'Desafío: entrega diferida (hinted handoff)'
    points: 8
    tests: [never-handed-off]
    requires: [starts]
