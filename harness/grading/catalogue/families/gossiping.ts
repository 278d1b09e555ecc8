/** Styles and mistakes of the programs that gossip, and of those among them that keep versioned entries. */
import { constant, imports, redefine, replace } from '../edits.ts';
import type { Mistake, Style } from '../family.ts';

export const gossipStyles: readonly Style[] = [
  {
    name: 'gossip-200ms',
    description: 'gossips five times a second',
    edits: [constant('GOSSIP_SECONDS', 0.2)],
  },
  {
    name: 'gossip-10s',
    description: 'gossips every ten seconds',
    edits: [constant('GOSSIP_SECONDS', 10)],
  },
  {
    name: 'gossip-30s',
    description: 'gossips every 30 seconds',
    edits: [constant('GOSSIP_SECONDS', 30)],
  },
  {
    name: 'gossip-in-turn',
    description: 'gossips with its peers in turn, and waits up to three seconds for each',
    edits: [
      constant('PEER_SECONDS', 3),
      redefine(`
def start(sync_with: Callable[[int], None]) -> None:
    threading.Thread(target=repeat, args=(sync_with, list(PEERS)), daemon=True).start()`),
    ],
  },
  {
    name: 'gossip-at-random',
    description: 'gossips with one random peer every two seconds',
    edits: [
      imports('gossip.py', 'import random'),
      constant('GOSSIP_SECONDS', 2),
      redefine(`
def start(sync_with: Callable[[int], None]) -> None:
    threading.Thread(target=repeat, args=(sync_with, list(PEERS)), daemon=True).start()`),
      replace('for peer in peers:', 'for peer in random.sample(peers, 1):'),
    ],
  },
];

/** `update` is the line that returns from a client's update. */
export function pushStyles(update: string): readonly Style[] {
  const pushing = (push: string): string =>
    `response = ${update}\n        for peer in PEERS:\n            ${push}\n        return response`;
  return [
    {
      name: 'pushes-at-once',
      description: 'sends each update at once, and gossips only every 15 seconds',
      edits: [
        imports('node.py', 'import threading', 'from cluster import PEERS'),
        constant('GOSSIP_SECONDS', 15),
        replace(`return ${update}`, pushing('threading.Thread(target=sync_with, args=(peer,)).start()')),
      ],
    },
    {
      name: 'pushes-before-responding',
      description: 'tries each peer in turn, for up to two seconds, before it acknowledges an update',
      edits: [
        imports('node.py', 'from cluster import PEERS'),
        constant('PEER_SECONDS', 2),
        replace(`return ${update}`, pushing('sync_with(peer)')),
      ],
    },
  ];
}

export const versionStyles: readonly Style[] = [
  {
    name: 'hybrid-clock',
    description: 'takes versions from the wall clock, but never below one that it has seen',
    edits: [
      imports('versions.py', 'import time'),
      replace('[version[0] + 1, ME]', '[max(version[0] + 1, int(time.time() * 1000)), ME]'),
    ],
  },
  {
    name: 'vector-clocks',
    description: 'uses vector clocks as versions, and orders concurrent ones by their sums',
    edits: [
      constant('UNWRITTEN', '{}'),
      replace('    return version\n', '    return [sum(version.values()), sorted(version.items())]\n'),
      replace('[version[0] + 1, ME]', '{**version, str(ME): version.get(str(ME), 0) + 1}'),
    ],
  },
  {
    name: 'padded-versions',
    description: 'writes versions as strings of fixed width',
    edits: [
      constant('UNWRITTEN', '"000000000-00"'),
      replace('[version[0] + 1, ME]', 'f"{int(version[:9]) + 1:09}-{ME:02}"'),
    ],
  },
];

export const pullsEntries: Style = {
  name: 'pulls',
  description: 'fetches the entries of its peers instead of sending its own',
  edits: [
    redefine(`
def sync_with(peer: int) -> None:
    reply = call(peer, "/state", {})
    if reply is not None:
        replica.merge(reply["entries"])`),
  ],
};

const isNewer = 'if rank(entry["version"]) > rank(get(key)["version"]):';

/** `test` finds a replica that an older entry overwrites. */
export function lastArrivalWins(test: string): Mistake {
  return {
    name: 'last-arrival-wins',
    description: 'stores every entry that it receives, even an older one',
    test,
    edits: [replace(isNewer, 'if entry != get(key):')],
  };
}

export function noTieBreak(test: string): Mistake {
  const counterAlone = (counter: string): Mistake['edits'] => [
    redefine(`def rank(version: Version) -> Any:\n    return ${counter}`),
  ];
  return {
    name: 'no-tie-break',
    description: 'compares only the counters of versions, so two writes can tie',
    test,
    edits: counterAlone('version[0]'),
    editsIn: {
      'vector-clocks': counterAlone('sum(version.values())'),
      'padded-versions': counterAlone('version[:9]'),
    },
    harmlessIn: {
      'hybrid-clock': 'only writes within the same millisecond tie, which no client can arrange',
    },
  };
}

export function versionsAsText(test: string): Mistake {
  return {
    name: 'versions-as-text',
    description: 'compares versions as strings, so that 10 is less than 9',
    test,
    edits: [redefine('def rank(version: Version) -> Any:\n    return f"{version[0]}-{version[1]}"')],
    editsIn: {
      'vector-clocks': [replace('[sum(version.values()),', '[str(sum(version.values())),')],
    },
    harmlessIn: {
      'hybrid-clock': 'its counters all have the same number of digits',
      'padded-versions': 'its strings sort like their numbers',
    },
  };
}

export function versionWraps(test: string): Mistake {
  return {
    name: 'version-wraps',
    description: 'keeps two digits of a version, so that 99 is followed by 0',
    test,
    edits: [replace('[version[0] + 1, ME]', '[(version[0] + 1) % 100, ME]')],
    editsIn: {
      'hybrid-clock': [replace('int(time.time() * 1000))', 'int(time.time() * 1000)) % 100')],
      'vector-clocks': [replace('version.get(str(ME), 0) + 1', '(version.get(str(ME), 0) + 1) % 100')],
      'padded-versions': [replace('int(version[:9]) + 1', '(int(version[:9]) + 1) % 100')],
    },
  };
}
