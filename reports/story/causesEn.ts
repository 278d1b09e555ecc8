/** Each cause in English: no more than its rules in causes.ts have observed, and then what to check. */
import type { Sentences } from './sentences.ts';

export const causesEn: Sentences['causes'] = {
  'type-changed': {
    cause: 'a value was written as one type and read back as another',
    fix: 'check that JSON values are stored and returned unchanged; the number 1 is not the string "1"',
  },
  'reads-find-nothing': {
    cause: 'no read ever returned a value',
    fix: 'write a key and read it back by hand, and compare the route, key and response field with those that the test uses',
  },
  'no-messages': {
    cause: 'no message crossed a link between the nodes',
    fix: 'send each write to the other nodes, at the addresses that the node was given; if it does, look in its log for connection errors',
  },
  'no-replication': {
    cause: "this node never returned another node's write, and no message to it shows this one",
    fix: {
      any: 'check that every write is sent to all peers, and that they accept it',
      raft: 'check that the node has joined the cluster, and that the leader sends AppendEntries to every follower',
      'leader-follower': 'check that the leader sends every write to all followers, and that they apply it',
      crdt: 'check that each node sends its state to every peer periodically, and merges the state received',
    },
  },
  'small-quorums': {
    cause: 'r + w ≤ n, so a read can miss every replica that stored the write',
    fix: 'choose r and w with r + w > n, and do not use the level ONE, which sets both to 1',
  },
  'catching-up': {
    cause:
      'the node was still catching up: the last requests to it stepped back through the log one entry at a time',
    fix: 'check that the leader retries at once after a rejection, and skips back to the index that the follower reports',
  },
  'sloppy-quorums': {
    cause:
      'other nodes may stand in for unreachable replicas, so two quorums need not overlap even with r + w > n',
    fix: "set sloppy=off, so that only a key's own replicas count towards its quorums",
  },
  'keeps-siblings': {
    cause: 'the store keeps several writes as siblings, and leaves the choice to the client',
    fix: 'check a guarantee that allows siblings, such as convergence, or have all nodes agree on one order of writes',
  },
  'local-stock': {
    cause: 'a node sold units that another node had already sold',
    fix: 'check that each node sells only its own share of the stock (a bounded counter), or that one node decides every sale',
  },
  'minority-write': {
    cause: {
      any: 'a write was acknowledged before it had reached enough nodes',
      raft: 'a write was acknowledged before it had reached a majority of the nodes',
      'leader-follower': 'a write was acknowledged before it had reached enough followers',
      quorum: 'a write was acknowledged before it had reached a write quorum',
    },
    fix: {
      any: 'check that a write waits for a majority of the nodes that store its key, and that each node knows all the others',
      raft: 'check that the leader replies only once that very entry is committed, counts the majority correctly, and knows all members',
      'leader-follower':
        'check that the leader waits for the required number of distinct followers, and fails the write if they do not confirm',
      quorum:
        'check that a write waits for as many distinct replicas as it needs, and counts only those that stored it',
    },
  },
  'failed-write-applied': {
    cause: 'a write was reported as failed, and still took effect',
    fix: 'once a write has been stored or sent to a peer, report errors as an unknown outcome, such as a timeout',
  },
  'failed-cas-applied': {
    cause: 'a cas was reported as failed, and still took effect',
    fix: 'check that a retried cas is not run twice, that an error after it was sent on is reported as an unknown outcome, and that all replicas apply the same updates',
  },
  'waits-for-all': {
    cause: 'during a fault, the request failed after a wait or with a status from 502 to 504',
    fix: 'check that the node continues as soon as enough peers have responded, and that every request to a peer has a timeout',
  },
  'deposed-leader': {
    cause: 'a deposed leader answered a read',
    fix: {
      any: 'check that a majority confirms the leader for each read, or that its lease ends in time',
      raft: 'check that a majority confirms the leader for each read (ReadIndex), or that its lease ends in time',
    },
  },
  'local-read': {
    cause: {
      any: 'a node answered a read while it could not reach enough other nodes',
      raft: 'a node answered a read while it could not reach a majority',
      quorum: 'a node answered a read while it could not reach enough replicas',
    },
    fix: {
      any: 'check that a node rejects a read unless a majority confirms that its value is current',
      raft: 'check that reads go to the leader, and that a majority confirms the leader for each one (ReadIndex)',
      'leader-follower': 'check that reads go to the current leader, and fail if it is unreachable',
      quorum:
        'check that a read waits for R replicas, counts no error as a reply, and fails if fewer respond',
    },
  },
  'truncated-file': {
    cause: 'a node truncated a file with synced data, and lost power before the new content was on disk',
    fix: 'never truncate the only copy: save to a new file, and rename it over the old one once it is on disk',
  },
  'torn-file': {
    cause: 'a power loss left only part of a write in a file',
    fix: 'if replies already wait for the disk: replace the file by renaming a new one, or append records with checksums and remove a damaged end at startup',
  },
  'unnamed-file': {
    cause: 'a power loss undid the creation or renaming of a file, whose folder had not been synced',
    fix: 'open the folder and call fsync on it, before any reply that relies on the new name',
  },
  'unsynced-write': {
    cause: 'a write was missing after a node that had it lost power with unsynced data',
    fix: 'check that the node calls fsync after writing to the file, and replies only when it has returned',
  },
  'volatile-state': {
    cause: 'an update was missing after the crash or restart of a node that had it',
    fix: {
      any: 'check that each change is on disk before it is acknowledged, and is reloaded before requests are served',
      raft: 'check that the log, term and vote are on disk before each reply, and that a node catches up before serving reads',
      crdt: "check that the node's own updates are on disk before they are acknowledged, and are reloaded at startup",
    },
  },
  'replaced-entry': {
    cause:
      'a leader acknowledged a write after another node had replaced it, and no read returned that write',
    fix: {
      any: 'check that a leader which steps down acknowledges none of its open writes, unless it learns that the new leader kept them',
      raft: 'check that a waiting client is acknowledged only if the entry applied at its index is its own, with the same term',
    },
  },
  'lost-in-failover': {
    cause: 'the node that took over as leader had not applied an acknowledged write',
    fix: {
      any: 'check that followers have a write on disk before it is acknowledged, and that only a follower with all such writes is promoted',
      raft: 'check that votes go only to candidates with an up-to-date log, that a majority stores and keeps each acknowledged entry, and that a new leader commits an entry and applies its log before serving reads',
    },
  },
  'no-retransmission': {
    cause: 'a node missed a write during a fault, and it was not sent again before the read',
    fix: {
      any: 'check that nodes retry until every peer confirms, or exchange all their state periodically (anti-entropy)',
      'leader-follower':
        "check that the leader tracks each follower's position in the log, and resends from there",
      quorum:
        'check that a write is sent again: when a read finds the replica stale (read repair), or unasked (hinted handoff, anti-entropy)',
      crdt: 'check that the full state is sent periodically; merging the same state twice is harmless',
    },
  },
  'no-read-repair': {
    cause: 'a read returned the newest value, but no message took it to the replica that lacks it',
    fix: 'check that a read writes the newest version to each replica that returned an older one, or none',
  },
  'lost-update': {
    cause: 'an acknowledged addition went missing without any fault',
    fix: {
      any: 'check that one addition cannot overwrite another: make each atomic, for example with a lock or compare-and-set',
      crdt: 'check that there is one count per node, updated atomically, and that a merge takes the per-node maximum',
    },
  },
  'applied-twice': {
    cause: "the result holds more than the clients' updates add up to",
    fix: {
      any: 'check that an update is applied only once, even if a request or a message is repeated',
      crdt: 'check that per-node counts are merged by maximum, not by sum, and that a message which arrives twice changes nothing',
    },
  },
  'lagging-read': {
    cause: {
      any: 'the read was served by a replica that had not yet applied the write',
      quorum: 'the write had not reached the node that served the read, and no reply brought it',
    },
    fix: {
      any: 'check that every read consults a node that is sure to have all acknowledged writes',
      raft: "check that a read gets the current leader's commit index (ReadIndex), and waits until the log is applied up to it",
      'leader-follower':
        'check that reads go to the current leader, or that writes are acknowledged only after every follower has applied them',
      quorum: 'check that writes wait for W distinct replicas and reads for R, with R + W > N',
    },
  },
  'missing-dependency': {
    cause: 'a node served a read before it had applied a write that the client depends on',
    fix: {
      any: 'have clients send the latest version they have seen, and check that a read waits until the node has it',
      causal: 'check that vector clocks cover all dependencies, and that writes and reads wait for them',
    },
  },
  'wall-clock': {
    cause: "an older write with a wall-clock time won while a writer's clock was skewed",
    fix: 'check that writes are ordered by a logical clock, such as a Lamport or vector clock',
  },
  'no-tombstone': {
    cause: 'a deleted value came back after a read had found it gone',
    fix: 'check that a delete is stored as a tombstone with a newer version, and is replicated like a write',
  },
  'older-wins': {
    cause: 'an older write won over a newer one that a node had already returned or sent on',
    fix: {
      any: 'check that a write gets a version above all that its node has seen, that a copy keeps its version, and that every merge keeps the higher one',
      quorum:
        'check that a write gets a version above all that a quorum has, that each replica stores the higher version, and that a read returns the highest',
    },
  },
  'no-total-order': {
    cause: 'two reads had the same two writes to choose from, and chose differently',
    fix: 'check that each write has its own version and keeps it, and that all nodes order two versions the same way, also in a tie',
  },
  'check-then-act': {
    cause: 'concurrent requests were granted the same thing',
    fix: 'check that the state is tested and updated in one atomic step, and that all nodes decide on the same copy of it',
  },
  'no-write-back': {
    cause: 'a read returned a write that was not yet acknowledged, and a later read missed it',
    fix: 'check that a read takes the newest value of a quorum, and writes it back to a quorum before replying',
  },
};
