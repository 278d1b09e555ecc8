/**
 * The servers on Debian's Raft libraries build and run, and the gallery's scenarios show their bugs and replay exactly. These published
 * bugs are not found:
 *
 * - PySyncObj #166, the commit index falls: it is harmless, and gets only a warning.
 * - PySyncObj #167, the match index falls: the state that Ordeal checks has no match index.
 * - PySyncObj #169, entries of earlier terms are committed: it does harm only if entries fill several batches.
 * - PySyncObj #197, stuck after a power loss: the default faults include no power loss.
 * - hashicorp/raft #696, a stuck transfer: nothing transfers leadership.
 * - libraft #250, a change of members is rolled back: nothing changes the members.
 * - libraft 1996d32, late commits: it only delays writes under steady load.
 */
import { existsSync, readFileSync } from 'node:fs';
import { orElse } from '../../harness/base/orElse.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { missingProgram } from '../programs.ts';
import { realRun } from './runs.ts';
import { firstFailure, historyIn } from './simulatedServers.ts';
import type { Outcome, Unit } from './unit.ts';

interface Find {
  readonly server: string;
  readonly scenario: string;
  readonly kind: string;
}

/** The bugs are those of its versions, and later ones of libraft hide the log that its server shows. */
const isDebian12 = orElse(() => readFileSync('/etc/debian_version', 'utf8').startsWith('12.'), false);

function missingFile(path: string, packages: string): readonly string[] {
  return existsSync(path) ? [] : [`${path} (apt-get install ${packages})`];
}

const lackingFor: Readonly<Record<string, () => readonly string[]>> = {
  pysyncobj: () => missingFile('/usr/lib/python3/dist-packages/pysyncobj', 'python3-pysyncobj'),
  hashicorp: () => [
    ...missingProgram('go'),
    ...missingFile(
      '/usr/share/gocode/src/github.com/hashicorp/raft-boltdb',
      'golang-github-hashicorp-raft-dev golang-github-hashicorp-raft-boltdb-dev',
    ),
  ],
  libraft: () => [
    ...missingFile('/usr/include/raft.h', 'libraft-dev'),
    ...missingFile('/usr/include/uv.h', 'libuv1-dev'),
  ],
};

const row = /^\|`(\w+)`\|`([\w-]+\.json)`\|`([\w-]+)`\|/gm;
const finds: readonly Find[] = [...readFileSync('harness/docs/gallery.md', 'utf8').matchAll(row)].map(
  ([, server = '', scenario = '', kind = '']) => ({ server, scenario, kind }),
);
if (finds.length === 0) throw new Error('the gallery lists no scenarios of Raft libraries');

const folderOf = (server: string): string => `test/examples/rafts/${server}`;

async function findAndReplay({ scenario, kind }: Find, out: string): Promise<Outcome> {
  // Another compiler may shift the timing, so the first replay may try others.
  const found = await firstFailure(['--replay', `${folderOf('scenarios')}/${scenario}`, '--no-shrink'], out);
  if (found?.folder === undefined) return { passed: false, figure: 'not found' };
  const history = historyIn(found.folder);
  const replayed = await firstFailure(['--replay', found.folder, '--exact', '--no-shrink'], out);
  const isExact = replayed?.folder !== undefined && historyIn(replayed.folder) === history;
  return {
    passed: found.kind === kind && isExact,
    figure: `${found.kind}; the replay ${isExact ? 'is exact' : 'differs'}`,
  };
}

function findUnit(find: Find): Unit {
  return {
    name: `rafts: ${find.scenario} shows ${find.kind}`,
    seconds: find.kind === 'stall' ? 120 : 20,
    // A stall takes minutes to prove, and the tests of laggards show one in CI.
    ...(find.kind === 'stall' && { isFurther: true }),
    cores: 1,
    isPinned: true,
    lacking: () => [...lackingFor[find.server]!(), ...missingProgram('cc')],
    run: () => withTemporaryFolder('ordeal-long-', (out) => findAndReplay(find, out)),
  };
}

function realUnit(server: string): Unit {
  return {
    name: `rafts: ${server} passes on real processes without faults`,
    seconds: 12,
    cores: 1,
    lacking: () => [...lackingFor[server]!(), whyNoNamespaces()].filter((why) => why !== null),
    async run() {
      const { code } = await realRun(
        ['--submission', folderOf(server), '--faults', 'none', '--seed', '1'],
        3,
      );
      return { passed: code === 0, figure: `exit code ${code}` };
    },
  };
}

export const raftUnits: readonly Unit[] = isDebian12
  ? [...finds.map(findUnit), ...Object.keys(lackingFor).map(realUnit)]
  : [];
