/** The servers on Debian's Raft libraries build and run, and the simulator finds a published bug of each and replays it exactly. */
import { existsSync, readFileSync } from 'node:fs';
import { orElse } from '../../harness/base/orElse.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { missingProgram } from '../programs.ts';
import { realRun } from './runs.ts';
import { firstFailure, historyIn } from './simulatedServers.ts';
import type { Outcome, Unit } from './unit.ts';

interface Library {
  readonly name: string;
  readonly bug: string;
  /** The flags of a search that finds it first. */
  readonly search: string;
  readonly kind: string;
  readonly seconds: number;
  readonly lacking: () => readonly string[];
}

/** The bugs are those of its versions, and later ones of libraft hide the log that its server shows. */
const isDebian12 = orElse(() => readFileSync('/etc/debian_version', 'utf8').startsWith('12.'), false);

function missingFile(path: string, packages: string): readonly string[] {
  return existsSync(path) ? [] : [`${path} (apt-get install ${packages})`];
}

const libraries: readonly Library[] = [
  {
    name: 'pysyncobj',
    bug: 'the term that is not saved',
    search: '--profile crash --seeds 2 --seed 1',
    kind: 'one-vote-per-term',
    seconds: 15,
    lacking: () => missingFile('/usr/lib/python3/dist-packages/pysyncobj', 'python3-pysyncobj'),
  },
  {
    name: 'hashicorp',
    bug: 'the livelock after a snapshot',
    search: '--profile rounds --seeds 1 --seed 2',
    kind: 'stall',
    seconds: 300,
    lacking: () => [
      ...missingProgram('go'),
      ...missingFile(
        '/usr/share/gocode/src/github.com/hashicorp/raft-boltdb',
        'golang-github-hashicorp-raft-dev golang-github-hashicorp-raft-boltdb-dev',
      ),
    ],
  },
  {
    name: 'libraft',
    bug: 'Figure 8',
    search: '--profile rounds --seeds 1 --seed 2',
    kind: 'leader-completeness',
    seconds: 20,
    lacking: () => [
      ...missingFile('/usr/include/raft.h', 'libraft-dev'),
      ...missingFile('/usr/include/uv.h', 'libuv1-dev'),
    ],
  },
];

const folderOf = ({ name }: Library): string => `test/examples/rafts/${name}`;

async function findAndReplay(library: Library, out: string): Promise<Outcome> {
  const found = await firstFailure([folderOf(library), ...library.search.split(' '), '--no-shrink'], out);
  if (found?.folder === undefined) return { passed: false, figure: 'not found' };
  const history = historyIn(found.folder);
  const replayed = await firstFailure(['--replay', found.folder, '--exact', '--no-shrink'], out);
  const isExact = replayed?.folder !== undefined && historyIn(replayed.folder) === history;
  return {
    passed: found.kind === library.kind && isExact,
    figure: `${found.kind} at seed ${found.seed}; the replay ${isExact ? 'is exact' : 'differs'}`,
  };
}

export const raftUnits: readonly Unit[] = (isDebian12 ? libraries : []).flatMap((library) => [
  {
    name: `rafts: ${library.name} shows ${library.bug}`,
    seconds: library.seconds,
    lacking: () => [...library.lacking(), ...missingProgram('cc')],
    run: () => withTemporaryFolder('ordeal-long-', (out) => findAndReplay(library, out)),
  },
  {
    name: `rafts: ${library.name} passes on real processes without faults`,
    seconds: 20,
    lacking: () => [...library.lacking(), whyNoNamespaces()].filter((why) => why !== null),
    async run() {
      const { code } = await realRun(
        ['--submission', folderOf(library), '--faults', 'none', '--seed', '1'],
        3,
      );
      return { passed: code === 0, figure: `exit code ${code}` };
    },
  },
]);
