/**
 * Runs each unit in a process of its own. There it may change the environment or block the event loop without disturbing
 * another, and it can be stopped.
 */
import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { compiled, sourceFolders } from '../../harness/build/compiled.js';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { CorePool, onCore } from '../suite/cores.ts';
import { endProcesses } from './endProcesses.ts';
import type { Kind, Outcome, Unit } from './unit.ts';

/** Resolves when nothing of the unit is running any more: to its outcome, or to undefined if `stop` came first. */
export type Execute = (unit: Unit, stop: AbortSignal) => Promise<Outcome | undefined>;

const mainFile = 'test/long/unitMain.ts';

/** Compiles the modules once. Loading them through tsx would cost every unit several seconds. */
export async function executorFor(kinds: readonly Kind[]): Promise<Execute> {
  const entries = [mainFile, ...kinds.map(({ module }) => module)];
  const folder = await compiled({ entries, folders: [...sourceFolders, 'test'] });
  const compiledPath = (file: string): string => join(folder, file.replace(/\.ts$/, '.mjs'));
  const cores = new CorePool();
  return (unit, stop) => {
    const { module } = kinds.find(({ units }) => units.includes(unit))!;
    const runOn = (core?: number): Promise<Outcome | undefined> =>
      // A unit that is stopped cannot remove its own folders. The name is short, for the sake of sockets' paths.
      withTemporaryFolder('ol-', (temporary) =>
        runInProcess(compiledPath(mainFile), [compiledPath(module), unit.name], { core, temporary }, stop),
      );
    return unit.isPinned ? cores.withCore(runOn) : runOn();
  };
}

interface Place {
  readonly core: number | undefined;
  readonly temporary: string;
}

async function runInProcess(
  program: string,
  args: readonly string[],
  { core, temporary }: Place,
  stop: AbortSignal,
): Promise<Outcome | undefined> {
  // Like the system's own, since databases and sandboxes run as other users.
  chmodSync(temporary, 0o1777);
  const mark = randomUUID();
  // Detached, it does not get the terminal's Ctrl-C, which would look like a failure of the unit.
  const child = fork(program, [...args, mark], {
    ...onCore(core),
    // As in a lane (suite/laneMain.ts), Node need not parse certificates at every start.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined, LONG_TEST_MARK: mark, TMPDIR: temporary },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    detached: true,
  });
  let sent: Outcome | undefined;
  child.once('message', (outcome) => (sent = outcome as Outcome));
  try {
    return await new Promise((resolve, reject) => {
      stop.addEventListener('abort', () => resolve(sent), { once: true });
      child.once('error', reject);
      child.once('close', (code, signal) =>
        resolve(sent ?? { passed: false, figure: `its process ended with ${signal ?? code}` }),
      );
    });
  } finally {
    await endProcesses(mark);
  }
}
