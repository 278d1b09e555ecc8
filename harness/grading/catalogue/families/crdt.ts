/** Styles and mistakes of the replicated counter. */
import { below, define, imports, redefine, replace } from '../edits.ts';
import type { Family, Mistake, Style } from '../family.ts';
import { journalCapped, neverLoads, plumbingStyles } from './anyProgram.ts';
import { gossipStyles, pushStyles } from './gossiping.ts';

const isGreater = 'if share > shares.get(owner, 0):';

const styles: readonly Style[] = [
  {
    name: 'pulls',
    description: 'fetches the shares of its peers instead of sending its own',
    edits: [
      redefine(`
def sync_with(peer: int) -> None:
    reply = call(peer, "/state", {})
    if reply is not None:
        merge(reply["shares"])`),
    ],
  },
  {
    name: 'own-share-only',
    description: 'sends only its own share',
    edits: [
      replace(
        '"/merge", {"shares": all_shares()}',
        '"/merge", {"shares": {str(ME): all_shares().get(str(ME), 0)}}',
      ),
    ],
  },
  {
    name: 'operations',
    description: 'gives each increment an id, and sends it until the peer has acknowledged it',
    edits: [
      imports('node.py', 'import uuid'),
      replace('owner = str(ME)', 'owner = f"{ME}-{uuid.uuid4()}"'),
      define('acknowledged: dict[int, set[str]] = {}'),
      redefine(`
def sync_with(peer: int) -> None:
    known = acknowledged.setdefault(peer, set())
    pending = {owner: share for owner, share in all_shares().items() if owner not in known}
    if pending and call(peer, "/merge", {"shares": pending}) is not None:
        known.update(pending)`),
    ],
  },
  {
    name: 'share-for-each-start',
    description: 'starts a new share whenever it restarts',
    edits: [
      imports('node.py', 'import uuid'),
      define('INCARNATION = uuid.uuid4()'),
      replace('owner = str(ME)', 'owner = f"{ME}-{INCARNATION}"'),
    ],
  },
];

const neverGrows = 'a share never grows, so a peer only receives what it lacks or already has';

const mistakes: readonly Mistake[] = [
  neverLoads('counter-forgotten'),
  {
    name: 'merge-adds',
    description: 'adds the shares that it receives to those that it has',
    test: 'counted-twice',
    edits: [replace(isGreater, 'share += shares.get(owner, 0)\n            if share < 10 ** 9:')],
  },
  {
    name: 'one-total',
    description: 'keeps one total, and merges totals by their maximum',
    test: 'sum-overwritten',
    edits: [
      replace('        store(owner, shares.get', '        owner = "1"\n        store(owner, shares.get'),
    ],
  },
  {
    name: 'sends-once',
    description: 'sends each increment once, and never again if that fails',
    test: 'missed-additions',
    edits: [
      imports('node.py', 'from cluster import PEERS'),
      redefine('def sync_with(peer: int) -> None:\n    pass'),
      below(
        'store(owner, shares.get',
        'for peer in PEERS:',
        '    threading.Thread(target=call, args=(peer, "/merge", {"shares": {owner: shares[owner]}})).start()',
      ),
    ],
  },
  {
    name: 'shares-as-text',
    description: 'compares shares as strings, so that 10 is less than 9',
    test: 'many-additions',
    edits: [replace(isGreater, 'if str(share) > str(shares.get(owner, 0)):')],
    harmlessIn: { operations: neverGrows },
  },
  {
    name: 'share-wraps',
    description: 'keeps two digits of a share, so that 99 is followed by 0',
    test: 'many-additions',
    edits: [replace('shares.get(owner, 0) + amount', '(shares.get(owner, 0) + amount) % 100')],
    harmlessIn: { operations: 'a share is a single increment' },
  },
  journalCapped('restart-after-many-additions'),
];

export const crdt: Family = {
  model: 'crdt',
  main: 'crdt.py',
  modules: ['gossip.py'],
  toleratedOptions: [],
  styles: [...gossipStyles, ...pushStyles('increment(body.get("amount", 1))'), ...styles, ...plumbingStyles],
  mistakes,
};
