title: A Raft lab
model: raft
runtime: sim
# From here to `api`, as in submission.json.
overlay: overlay
build: [sh, -c, cd raftlab && CGO_ENABLED=0 GOWORK=off go run ./build]
run: [./raftlab/node, '{index}', '{allAddresses}', '{host}:{port}', '{dataDir}']
peerPort: 7000
state: { path: /state, applied: applied, votes: votes, led: led, restored: restored }
api: { values: string, leader: null, operations: { cas: null, delete: null, txn: null } }
# A lab that never saves then loses the points for persistence. Otherwise it exits with a hint, which decides nothing.
env: { RESTART_WITHOUT_SAVE: allowed }
items:
  - id: agrees
    title: Elects a leader and applies a command
    points: 10
    tests: [write-and-read]
  - id: elections
    title: Serves while any one node is cut off
    points: 15
    tests: [leader-away, one-node-away]
    requires: [agrees]
  - id: log
    title: Commits only with a majority, and refuses an old leader
    points: 15
    tests: [no-majority, minority-of-two, late-entries]
    requires: [agrees]
  - id: persistence
    title: Keeps its state across restarts
    points: 15
    tests: [forgets-after-kill, followers-forget]
    requires: [agrees]
  - id: up-to-date
    title: Elects only a node that is up to date, and repairs logs
    points: 10
    tests: [late-node-leads, longer-log-leads, old-leader-returns]
    requires: [persistence]
  - id: long-logs
    title: Catches up and restarts after many entries
    points: 15
    tests: [far-behind-then-leads, restart-after-many]
    requires: [persistence]
  - id: faults
    title: Stays correct under random faults
    points: 20
    random: { simulatedSeeds: 20, crashesRequire: [persistence] }
    requires: [agrees]
