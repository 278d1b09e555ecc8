# What checks each sentence of the units' statements. A check is an item of the rubric, and then one of its promises, as the rule and
# any seconds, or one of its directed tests. A test is named only where no promise says the whole sentence.
#
# Every sentence of the requirements has a row. One without checks only permits, warns or advises. The other rows are the demands
# of the interface and the conditions. A check may allow more than its sentence does, such as another status for an error.

g-counter:
  '`GET /value`|200 `{"value": 5}`': [starts count-and-read]
  '200 `{"status": "success"}`. The amount is a positive integer, by default 1':
    [sum served, catches-up delivered 12]
  The value starts at 0, and a node shows its own increments at once.: [sum own-writes, sum increments-add-up]
  Every node ends up with the sum of all increments, whether they overlap at one node or are made at different ones.:
    [sum increments-add-up, sum additions-at-once]
  Build a counter that only grows: [sum monotonic]
  A node that reaches no other still serves its clients.: [sum served]
  No increment counts twice, even if a message is sent again because its response was lost.: [once written]
  A node gets the increments that were made while it was cut off.: [catches-up delivered 12]
  It has each one after 10 s of connection to the node that acknowledged it, even without new increments.:
    [catches-up delivered 12]
  Synchronizing every 5 s is enough.: []
  Listen within 10 s of starting: [starts count-and-read]
  respond to a client within 5 s: [sum answered 7]

vector-clocks:
  '200 `{"value": 7, "vector_clock": {"1": 2}}`': [starts write-and-read, keeps later-write-wins]
  '404 `{"error": "key not found"}`': [alone served, keeps written]
  '200 `{"status": "success", "vector_clock": {"1": 2}}`': [starts write-and-read, clocks clocks-compare]
  A node returns the value that was just written to it.: [starts write-and-read, keeps own-writes]
  A node that reaches no other still serves reads and writes.: [alone served]
  Every node gets every key's latest value, also if it was cut off during the write.: [agrees delivered 12]
  That takes at most 10 s of connection to the node that acknowledged it, even without new writes.:
    [agrees delivered 12]
  Synchronizing every 5 s is enough.: []
  A write is later than the version that its node had, and than the clock that its client sent.:
    [keeps own-writes, keeps later-write-wins]
  An older version never replaces it.: [keeps monotonic]
  "The time of day cannot decide this: a node's clock may be an hour off.": [keeps later-write-wins]
  If two or three nodes write a key concurrently, all nodes have the same one of those values once all have been connected for 10 s.:
    [conflicts agreed 12, conflicts conflicts-settle]
  You choose which.: []
  Your rule must give the same result on every node, in whatever order the versions arrive.:
    [conflicts agreed 12]
  Beware of two different values under equal clocks.: []
  'Concurrent writes return incomparable clocks: each has a greater count for some node, and a missing node counts as 0.':
    [clocks clocks-compare]
  A later write returns a clock with some greater count, and no smaller one.: [clocks clocks]
  Listen within 10 s of starting: [starts write-and-read]
  respond to a client within 5 s: [alone answered 7]

read-write-quorums:
  '200 `{"value": 7}`, or 404 `{"error": "key not found"}`': [starts write-and-read, reads written]
  Clients may use any node, and that node counts towards R and W.: [available served 12]
  Without a quorum, respond with 503: [majority writes-need-quorum, reads reads-need-quorum]
  '`level` is optional, and `QUORUM` by default.': [levels one-and-default, levels all-and-default]
  A node returns the value that was just written to it.: [starts write-and-read, reads own-writes]
  A write goes to all nodes, and is acknowledged only after W have stored it.:
    [majority refused, majority stored, handoff delivered 32]
  It may first ask R nodes for the newest timestamp, unless its level is `ONE`.: [levels served 12]
  A read needs responses from R nodes, and returns the value with the newest timestamp.:
    [reads refused, reads fresh]
  The nodes' clocks agree, so the time of day will do.: []
  A key may be written several times in one second.: [reads fresh]
  No node replaces an acknowledged value with an older one.: [reads monotonic]
  While one node is cut off or frozen, the others serve reads and writes.: [available served 12]
  A node that says that it lacks the key has responded too.: [available served 12]
  A read sends the newest value to each node that responded with an older one or none, itself included.:
    [repair repaired 3, repair read-repairs-each-copy]
  It does so before it returns, or within 1 s.: [repair repaired 3]
  '`ONE` needs one node, `QUORUM` needs R or W, and `ALL` needs all N.':
    [levels refused, levels served 12, levels fresh, levels large-write-quorum, levels large-read-quorum]
  A node remembers the writes that it could not deliver.: [handoff delivered 32]
  It delivers them within 30 s of the link's return, without any client's request.: [handoff delivered 32]
  Listen within 10 s of starting: [starts write-and-read]
  respond to a client within 5 s: [available answered 7]

storage-node:
  Writes 7 to the key `x`. 200: [starts write-and-read, catches-up written]
  403 on a follower: [minimum wrong-role]
  500 with too few confirmations: [minimum unlogged-write]
  403 on the leader: [minimum wrong-role]
  One that gets a 403 must not be logged.: [minimum wrong-role]
  Each write is a line, with the JSON object that the client sent and a final newline.: [starts logged]
  do not nest the client's: [starts logged]
  A write is in the leader's log file, not in a buffer, before the leader responds.:
    [starts logged, starts own-writes]
  'The leader acknowledges a write only after at least half of its followers have logged it: one of two.':
    [minimum refused, minimum stored]
  The leader does not count.: [minimum refused]
  While either follower is cut off, frozen or down, writes succeed.: [available served 12]
  The log survives when all nodes are killed.:
    [durable logged, durable stored, durable own-writes, durable monotonic]
  Each restarts in its own folder, with the same variables.: []
  Every follower logs every acknowledged write, in the order of the leader's log.:
    [catches-up logged 12, catches-up monotonic, catches-up agreed 12]
  It does so within 10 s of the write, or of its own return if it was cut off or frozen, even without new writes.:
    [catches-up logged 12, catches-up delivered 12]
  Once any node has restarted, the limit is 60 s, margin included.:
    [catches-up logged 60, catches-up delivered 60, catches-up agreed 60]
  A heartbeat every 5 s is a good occasion to catch up.: []
  Listen within 10 s of starting: [starts write-and-read]
  respond to a client within 5 s: [available answered 7]

election:
  The value, or an empty string if the key is missing: [starts write-and-read, keeps written]
  If a call cannot be served, end it with status `UNAVAILABLE`.: [keeps refused, available answered 7]
  a connected node shows an acknowledged write within 3 s: [catches-up restarts-behind, catches-up agreed 15]
  In a new cluster, node 1 is the first leader.: [available follower-lost]
  A value that is written through the proxy can be read through it.:
    [starts write-and-read, available served 12]
  While one follower is down or frozen, reads and writes succeed.: [available follower-lost]
  If the leader is down, frozen or cut off, the others elect a new one, and the proxy finds it.:
    [takes-over recovers 12]
  Writes succeed again within 10 s.: [takes-over recovers 12]
  This also holds for later leaders.: [takes-over recovers 12]
  No acknowledged write is lost.: [keeps stored 15]
  Acknowledge it only once a majority has it on disk, and never elect a node that lacks it.:
    [keeps refused, keeps stored 15]
  Two nodes may be killed at once, or campaign at once without reaching each other.: []
  A leader may lose its links to the other nodes while the proxy still reaches it.: []
  The proxy then moves on to the new leader within 10 s.: [steps-down old-leader-stays]
  Once the links return, the old leader becomes a follower and counts towards majorities again.:
    [steps-down old-leader-stays]
  A node that restarts has the writes that it missed within 10 s, even without new writes.:
    [catches-up delivered 15]
  To check this, a test cuts off the other two nodes.: []
  So a node serves reads from its own copy in any role, and the proxy reads from whichever node responds.:
    [catches-up recovers 12]
  Listen within 10 s of starting: [starts write-and-read]
  respond to a client within 5 s: [available answered 7]
  Give every call a timeout.: [available answered 7]
