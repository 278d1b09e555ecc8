/** Mistakes in Raft, and its family. */
import { above, remove, replace } from '../edits.ts';
import type { Family, Mistake } from '../family.ts';
import { journalCapped, neverLoads, plumbingStyles } from './anyProgram.ts';
import { followerStyles, leaderMistakes } from './leading.ts';
import { raftStyles, snapshots } from './raftStyles.ts';

const isUpToDate = 'request["position"] >= log_position()';
const preVoteComesFirst = { 'pre-vote': 'a node with an outdated log gets no pre-vote, and never campaigns' };

const electionMistakes: readonly Mistake[] = [
  {
    name: 'votes-twice',
    description: 'votes for every candidate of a term',
    test: 'two-candidates',
    edits: [replace('node.voted_for in (None, request["candidate"])', 'True')],
  },
  {
    name: 'vote-in-memory',
    description: 'does not persist its vote for another node',
    test: 'vote-forgotten',
    edits: [replace('store_vote(node.term, request["candidate"])', 'node.voted_for = request["candidate"]')],
  },
  {
    name: 'counts-late-votes',
    description: 'counts votes from an earlier term',
    test: 'late-votes',
    edits: [remove(' and node.term == request["term"]')],
  },
  {
    name: 'compares-terms-only',
    description: 'votes for a shorter log that ends in the same term',
    test: 'shorter-log-campaigns',
    edits: [replace(isUpToDate, 'request["position"][0] >= log_position()[0]')],
    harmlessIn: preVoteComesFirst,
  },
  {
    name: 'longer-log-wins',
    description: 'votes for a longer log that ends in an earlier term',
    test: 'older-log-campaigns',
    edits: [replace(isUpToDate, 'request["position"][1] >= last_index()')],
    harmlessIn: preVoteComesFirst,
  },
  {
    name: 'fixed-leader',
    description: 'lets only one node campaign',
    test: 'leader-lost',
    edits: [replace('elif time.monotonic() >', 'elif ME == 1 and time.monotonic() >')],
  },
];

const anyTerm = remove(' and log[index]["term"] == node.term');

const logMistakes: readonly Mistake[] = [
  {
    name: 'follows-old-leader',
    description: 'accepts entries from an earlier term',
    test: 'old-leader-meets-follower',
    edits: [remove('    if request["term"] < node.term:\n        return refusal\n')],
  },
  {
    name: 'commits-old-terms',
    description: 'has no no-op, and commits entries of earlier terms by counting their replicas',
    test: 'old-term-committed',
    edits: [
      remove('    store_entry(last_index() + 1, {"term": node.term, "command": NO_OP})\n'),
      replace('matched, last_index())', 'matched, last_index() + 1)'),
      anyTerm,
    ],
    editsIn: { 'no-no-op': [anyTerm] },
  },
  {
    name: 'keeps-conflicts',
    description: "keeps an entry that conflicts with the leader's",
    test: 'replaced-but-acknowledged',
    edits: [remove(' or log[index]["term"] != entry["term"]')],
  },
  {
    name: 'truncates-always',
    description: 'truncates its log at every message, even a delayed one',
    test: 'overtaken-entries',
    edits: [above('for index, entry in enumerate(request', 'truncate(previous + 1)')],
  },
  {
    name: 'truncates-in-memory',
    description: 'appends every entry of its journal at a restart, even those that were replaced',
    test: 'replaced-entries-return',
    edits: [replace('truncate(record["index"])\n        log[record["index"]]', 'log[last_index() + 1]')],
  },
];

const keepsOneKey = replace('"values": dict(values)', '"values": dict(list(values.items())[-1:])');

const longLifeMistakes: readonly Mistake[] = [
  {
    name: 'catch-up-capped',
    description: 'can send a follower only its last 50 entries',
    test: 'far-behind-then-leads',
    edits: [above('entries = [log[index]', 'next_index = max(next_index, last_index() - 49)')],
    harmlessIn: {
      snapshots: 'the snapshot replaces all but the last few entries',
      'snapshots-from-zero': 'the snapshot replaces all but the last few entries',
    },
  },
  {
    name: 'snapshot-loses-keys',
    description: 'takes a snapshot after 100 entries, which has only the newest key',
    test: 'restart-after-many',
    edits: [...snapshots(100), keepsOneKey],
    editsIn: { snapshots: [keepsOneKey], 'snapshots-from-zero': [keepsOneKey] },
  },
  journalCapped('restart-after-many'),
];

export const raft: Family = {
  model: 'raft',
  main: 'raft.py',
  modules: ['machine.py'],
  toleratedOptions: ['reads', 'checkQuorum'],
  styles: [...raftStyles, ...followerStyles, ...plumbingStyles],
  mistakes: [
    neverLoads('forgets-after-kill'),
    ...leaderMistakes('store_entry(last_index() + 1, {"term": node.term, "command": command})'),
    ...electionMistakes,
    ...logMistakes,
    ...longLifeMistakes,
  ],
};
