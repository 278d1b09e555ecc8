/** Styles and mistakes of the quorum store. */
import { constant, define, redefine, remove, replace } from '../edits.ts';
import type { Family, Mistake, Style } from '../family.ts';
import { journalCapped, neverLoads, plumbingStyles } from './anyProgram.ts';
import {
  gossipStyles,
  lastArrivalWins,
  noTieBreak,
  pullsEntries,
  versionsAsText,
  versionStyles,
  versionWraps,
} from './gossiping.ts';

function asksInTurn(seconds: number): Style {
  return {
    name: `asks-in-turn-${seconds}s`,
    description: `asks all peers in turn, and waits up to ${seconds} s for each`,
    edits: [
      remove('import queue\nimport threading\nfrom typing import Optional\n\n'),
      constant('PEER_SECONDS', seconds),
      redefine(`
def ask_peers(path: str, body: Json) -> list[Json]:
    outcomes = [call(peer, path, body) for peer in PEERS]
    return [reply for reply in outcomes if reply is not None]`),
    ],
  };
}

const writeBack = '    spread(key, entry)\n    return replica.response_with';
const noGossip = [remove('    gossip.start(sync_with)\n'), remove('import gossip\n')];

const styles: readonly Style[] = [
  asksInTurn(1),
  asksInTurn(3),
  {
    name: 'asks-until-enough',
    description: 'asks peers in turn, for up to two seconds each, and stops when it has a majority',
    edits: [
      remove('import queue\nimport threading\nfrom typing import Optional\n\n'),
      constant('PEER_SECONDS', 2),
      redefine(`
def ask_peers(path: str, body: Json) -> list[Json]:
    replies: list[Json] = []
    for peer in PEERS:
        reply = call(peer, path, body) if len(replies) < NEEDED else None
        if reply is not None:
            replies.append(reply)
    return replies`),
    ],
  },
  {
    name: 'waits-for-all',
    description: 'asks all peers at once, but waits up to two seconds for the last of them',
    edits: [constant('PEER_SECONDS', 2), remove('        if len(replies) >= NEEDED:\n            break\n')],
  },
  {
    name: 'read-repair-only',
    description: 'repairs replicas only when a client reads',
    edits: noGossip,
  },
  {
    name: 'one-request-at-a-time',
    description: "coordinates one client's request at a time",
    edits: [
      define('turn = threading.Lock()'),
      replace(
        'return write(body["key"], body)',
        'with turn:\n                return write(body["key"], body)',
      ),
      replace('return read(path', 'with turn:\n                return read(path'),
    ],
  },
  {
    name: 'error-in-the-body',
    description: 'reports a missing majority with status 200 and an error in the body',
    edits: [constant('TIMEOUT', '(200, {"success": False, "error": "no quorum"})')],
  },
];

const mistakes: readonly Mistake[] = [
  neverLoads('forgets-after-kill'),
  lastArrivalWins('old-copy-wins'),
  noTieBreak('writes-at-two-nodes'),
  {
    name: 'reads-locally',
    description: 'serves reads from its own copy',
    test: 'stale-read',
    edits: [redefine('def read(key: str) -> Response:\n    return replica.response_with(replica.get(key))')],
  },
  {
    name: 'no-write-back',
    description: 'returns a value that only a minority may have',
    test: 'read-goes-back',
    edits: [replace(writeBack, '    return replica.response_with')],
  },
  {
    name: 'never-repairs',
    description: 'has neither write-back nor gossip',
    test: 'never-repaired',
    edits: [replace(writeBack, '    return replica.response_with'), ...noGossip],
    editsIn: { 'read-repair-only': [replace(writeBack, '    return replica.response_with')] },
  },
  {
    name: 'version-from-own-copy',
    description: 'numbers a write without asking a majority for the newest version',
    test: 'late-writer',
    edits: [replace('seen = newest_entry(key)', 'seen = replica.get(key)')],
    harmlessIn: { 'hybrid-clock': 'the clock orders the writes, and the rubric does not skew it' },
  },
  {
    name: 'one-version-twice',
    description: 'gives two overlapping writes at one node the same version',
    test: 'writes-at-one-node',
    edits: [replace('max(seen, get(key)["version"], key=rank)', 'seen')],
    harmlessIn: {
      'hybrid-clock': 'only writes within the same millisecond tie, which no client can arrange',
      'one-request-at-a-time': 'writes at one node never overlap',
    },
  },
  {
    name: 'greatest-value-wins',
    description: 'reads the greatest value instead of the newest',
    test: 'replicas-differ',
    edits: [
      replace(
        'rank(entry["version"]) > rank(newest["version"])',
        '(entry["value"] or 0) > (newest["value"] or 0)',
      ),
    ],
  },
  {
    name: 'ignores-failures',
    description: 'acknowledges a request although no majority has replied',
    test: 'no-majority',
    edits: [replace('raise NoMajority', 'pass')],
  },
  {
    name: 'needs-all',
    description: 'needs a reply from every node',
    test: 'one-node-away',
    edits: [constant('NEEDED', 'len(PEERS)')],
  },
  versionsAsText('many-updates'),
  versionWraps('many-updates'),
  journalCapped('restart-after-many'),
];

export const quorum: Family = {
  model: 'quorum',
  main: 'quorum.py',
  modules: ['gossip.py', 'replica.py', 'versions.py'],
  manifest: { options: { readRepair: 'sync' } },
  toleratedOptions: ['r', 'w', 'readRepair'],
  styles: [...styles, ...gossipStyles, pullsEntries, ...versionStyles, ...plumbingStyles],
  mistakes,
};
