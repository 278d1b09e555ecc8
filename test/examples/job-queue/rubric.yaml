title: A job queue
nodes: 3
runtime: auto
run: [python3, jobs.py]
env: { HOST: '{host}', PORT: '{port}', PEERS: '{peerAddresses}', DATA: '{dataDir}' }
overlay: overlay
solution: solution
items:
  - { id: once, title: Each job is taken once, points: 4, tests: [tests.mjs:takenOnce] }
  - { id: restart, title: The queue survives restarts, points: 4, tests: [tests.mjs:survivesRestart] }
  - id: partition
    title: A partition only delays jobs
    points: 2
    tests: [hidden.mjs:waitsForHealing]
    visibility: hidden
