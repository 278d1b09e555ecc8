/** Runs one reference node in this process, for `ordeal node`. */
import { resolve } from 'node:path';
import { folderDisk } from '../../../nodes/host/disk.ts';
import { JournalCorrupt, JournalOfAnother } from '../../../nodes/host/journalFormat.ts';
import { PortInUse, startNode, type RunningNode } from '../../../nodes/host/node.ts';
import type { Protocol } from '../../../nodes/kernel/protocol.ts';
import { HarnessError } from '../../contract/exit.ts';
import { inEnglish } from '../../contract/messages/index.ts';
import { makeFolder } from '../../store/makeFolder.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { watchForNamesake } from './peerNames.ts';

export interface StandaloneNode extends Omit<Parameters<typeof startNode<Protocol>>[0], 'disk' | 'onFatal'> {
  readonly givenId: number;
  /** The journal's folder. If undefined, a temporary folder is used and removed afterwards. */
  readonly data: string | undefined;
  /** The node stops when this resolves. */
  readonly stopped: Promise<void>;
  readonly onStarted: (node: RunningNode<Protocol>, folder: string) => void;
}

/** Resolves once the node has stopped. Rejects if it cannot start, or fails later. */
export async function runStandaloneNode({
  data,
  stopped,
  onStarted,
  ...settings
}: StandaloneNode): Promise<void> {
  const runIn = async (folder: string): Promise<void> => {
    const watching = new AbortController();
    const outcome = await new Promise<RunningNode<Protocol> | Error>((end) => {
      startNode({ ...settings, disk: folderDisk(folder), onFatal: end }).then((node) => {
        onStarted(node, folder);
        void stopped.then(() => end(node));
        const { self, givenId, peers } = settings;
        watchForNamesake(self, givenId, Object.values(peers), watching.signal).catch((error: Error) => {
          if (watching.signal.aborted) return;
          node.drop();
          end(error);
        });
      }, end);
    });
    watching.abort();
    if (outcome instanceof Error) throw withAdvice(outcome, folder);
    await outcome.stop();
  };
  await (data === undefined ? withTemporaryFolder('ordeal-node-', runIn) : runIn(createFolder(data)));
}

function createFolder(name: string): string {
  const folder = resolve(name);
  makeFolder(
    folder,
    (where, why) =>
      `cannot create the data folder: ${where}: ${inEnglish(why)}; choose another one with --data`,
  );
  return folder;
}

function withAdvice(error: Error, folder: string): Error {
  if (error instanceof PortInUse) return new HarnessError(error.message);
  if ('syscall' in error) {
    return new HarnessError(
      `cannot store data in ${folder}: ${error.message}; choose another folder with --data`,
    );
  }
  if (!(error instanceof JournalCorrupt)) return error;
  const problem = error instanceof JournalOfAnother ? 'cannot be used' : 'is corrupt';
  return new HarnessError(
    `the journal in ${folder} ${problem}: ${error.message}; choose another folder with --data`,
  );
}
