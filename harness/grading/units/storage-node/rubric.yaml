version: 1
title:
  en: Leader and followers
  es: Líder y seguidores
model: leader-follower
durable: true
# A follower may catch up with a heartbeat, every five seconds.
pace: { convergenceSeconds: 5 }
runtime: auto
items:
  - id: starts
    title:
      en: Starts, and logs a write
      es: Arranca y registra una escritura
    points: 8
    tests: [write-and-read]
    hints:
      - en: Without a /leer route, each write must be a line of JSON in log_NODE_ID.txt before you respond.
        es: Sin la ruta /leer, cada escritura debe ser una línea JSON de log_NODE_ID.txt antes de responder.
  - id: minimum
    title:
      en: A write needs the minimum of confirmations
      es: Una escritura necesita el mínimo de confirmaciones
    points: 36
    tests: [too-few-confirmations]
    requires: [starts]
  - id: available
    title:
      en: Takes writes with one follower away
      es: Acepta escrituras con un seguidor ausente
    points: 16
    tests: [one-node-away, one-node-silent, follower-down]
    requires: [starts]
  - id: durable
    title:
      en: The log survives a crash
      es: El log sobrevive a una caída
    points: 12
    tests: [forgets-after-kill]
    requires: [starts]
  - id: catches-up
    title:
      en: Every follower gets every write, also those that it missed
      es: Cada seguidor recibe todas las escrituras, también las que se perdió
    points: 28
    tests: [follower-stays-behind]
    requires: [starts]
