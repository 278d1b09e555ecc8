/** The servers on Debian's Raft libraries build and run, and the simulator finds published bugs and replays them exactly. */
import { existsSync, readFileSync } from 'node:fs';
import { orElse } from '../../harness/base/orElse.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { missingProgram } from '../programs.ts';
import { realRun, simulate } from './runs.ts';
import { firstFailure, historyIn } from './simulatedServers.ts';
import type { Outcome, Unit } from './unit.ts';

interface Library {
  readonly name: string;
  readonly search: string;
  /** The first failure of that search. Absent if its seeds pass. */
  readonly finds?: { readonly bug: string; readonly kind: string };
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
    search: '--profile crash --seeds 2 --seed 1',
    finds: { bug: 'the term that is not saved', kind: 'one-vote-per-term' },
    lacking: () => missingFile('/usr/lib/python3/dist-packages/pysyncobj', 'python3-pysyncobj'),
  },
  {
    name: 'hashicorp',
    search: '--profile rounds --seeds 1 --seed 1',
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
    search: '--profile rounds --seeds 1 --seed 2',
    finds: { bug: 'Figure 8', kind: 'leader-completeness' },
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
    passed: found.kind === library.finds?.kind && isExact,
    figure: `${found.kind} at seed ${found.seed}; the replay ${isExact ? 'is exact' : 'differs'}`,
  };
}

async function passes(library: Library): Promise<Outcome> {
  const { seeds, failures, unknown } = await simulate([folderOf(library), ...library.search.split(' ')], 600);
  const figure = `${seeds} seeds, ${failures.length} failures, ${unknown} unknown`;
  return { passed: seeds > 0 && failures.length + unknown === 0, figure };
}

export const raftUnits: readonly Unit[] = (isDebian12 ? libraries : []).flatMap((library) => [
  {
    name: `rafts: ${library.name} ${library.finds ? `shows ${library.finds.bug}` : 'passes in the simulator'}`,
    seconds: 20,
    lacking: () => [...library.lacking(), ...missingProgram('cc')],
    run: () =>
      library.finds
        ? withTemporaryFolder('ordeal-long-', (out) => findAndReplay(library, out))
        : passes(library),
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
