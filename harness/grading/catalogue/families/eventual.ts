/** Styles and mistakes of the eventually consistent store. */
import { above, below, define, imports, redefine, replace } from '../edits.ts';
import type { Family, Mistake, Style } from '../family.ts';
import { journalCapped, neverLoads, plumbingStyles } from './anyProgram.ts';
import {
  gossipStyles,
  lastArrivalWins,
  noTieBreak,
  pullsEntries,
  pushStyles,
  versionsAsText,
  versionStyles,
  versionWraps,
} from './gossiping.ts';

const styles: readonly Style[] = [
  {
    name: 'declared-gossip-30s',
    description: 'gossips every 30 seconds, and says so in its manifest',
    manifest: { options: { syncInterval: 30_000 } },
    edits: [replace('GOSSIP_SECONDS = 1.0', 'GOSSIP_SECONDS = 30')],
  },
  {
    name: 'sends-changes',
    description: 'sends a peer only the entries that it has not acknowledged',
    edits: [
      define('acknowledged: dict[int, Json] = {}'),
      redefine(`
def sync_with(peer: int) -> None:
    known = acknowledged.setdefault(peer, {})
    changes = {key: entry for key, entry in replica.everything().items() if known.get(key) != entry}
    if changes and call(peer, "/merge", {"entries": changes}) is not None:
        known.update(changes)`),
    ],
  },
  {
    name: 'null-for-missing',
    description: 'responds to a read of a missing key with 200 and null',
    edits: [
      replace('NOT_FOUND if entry["value"] is None else (200, {"value": entry["value"]})', '200, entry'),
      replace('from cluster import NOT_FOUND, Json', 'from cluster import Json'),
    ],
  },
];

const mistakes: readonly Mistake[] = [
  neverLoads('forgets-after-kill'),
  lastArrivalWins('older-arrives'),
  noTieBreak('conflict'),
  {
    name: 'wall-clock',
    description: 'orders writes by the wall clock alone',
    test: 'clock-decides',
    edits: [
      imports('versions.py', 'import time'),
      redefine('def rank(version: Version) -> Any:\n    return version or [0, 0]'),
      redefine('def successor(version: Version) -> Version:\n    return [time.time(), ME]'),
      below('UNWRITTEN: Version', 'UNWRITTEN = [0, 0]'),
    ],
  },
  {
    name: 'sends-once',
    description: 'sends each write once, and never again if that fails',
    test: 'missed-while-away',
    edits: [
      imports('node.py', 'import threading', 'from cluster import PEERS'),
      redefine('def sync_with(peer: int) -> None:\n    pass'),
      below(
        'replica.write(',
        'message = {"entries": {body["key"]: replica.get(body["key"])}}',
        'for peer in PEERS:',
        '    threading.Thread(target=call, args=(peer, "/merge", message)).start()',
      ),
    ],
  },
  {
    name: 'needs-a-peer',
    description: 'refuses a write unless it reaches another node',
    test: 'answers-alone',
    edits: [
      imports('node.py', 'from cluster import PEERS'),
      above(
        'replica.write(',
        'if not any(call(peer, "/merge", {"entries": {}}) for peer in PEERS):',
        '    return 503, {"error": "no other node is up"}',
      ),
    ],
  },
  versionsAsText('many-overwrites'),
  versionWraps('many-overwrites'),
  journalCapped('restart-after-many'),
];

export const eventual: Family = {
  model: 'eventual',
  main: 'eventual.py',
  modules: ['gossip.py', 'replica.py', 'versions.py'],
  toleratedOptions: ['sync'],
  styles: [
    ...gossipStyles,
    ...pushStyles('update(body)'),
    pullsEntries,
    ...versionStyles,
    ...styles,
    ...plumbingStyles,
  ],
  mistakes,
};
