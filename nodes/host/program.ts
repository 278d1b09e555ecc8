/**
 * The life cycle of a node process: parse flags, start, print a ready line on stdout, and stop gracefully on SIGTERM.
 * Exit codes: 0 after a requested shutdown, 254 for invalid flags, 255 for any failure (the reason is on stderr).
 */
import type { NodeModel } from '../kernel/model.ts';
import { decisionLog } from './decisionLog.ts';
import { folderDisk } from './disk.ts';
import { FlagsError, parseFlags, usage, type NodeFlags } from './flags.ts';
import { JournalCorrupt } from './journalFormat.ts';
import { journalFile } from './journal.ts';
import { startNode } from './node.ts';

const exitUsage = 254;
const exitFailed = 255;

/** Runs a node until it is stopped. `args` contains only the flags. */
export async function runNode(args: readonly string[], models: readonly NodeModel[]): Promise<void> {
  // A node in an unknown state must not continue. The reason goes to stderr.
  process.on('uncaughtException', (error) => exitWith(exitFailed, error.stack ?? String(error)));
  process.on('unhandledRejection', (error) => exitWith(exitFailed, `unhandled rejection: ${String(error)}`));
  try {
    await run(parseFlags(args, models));
  } catch (error) {
    if (error instanceof FlagsError) exitWith(exitUsage, `${error.message}\n${usage}`);
    else exitWith(exitFailed, error instanceof Error ? error.message : String(error));
  }
}

async function run({ folder, exitWithStdin, ...flags }: NodeFlags): Promise<void> {
  let isStopping = false;
  const node = await startNode({
    ...flags,
    disk: folderDisk(folder),
    onFatal: (error) => exitWith(exitFailed, `fatal error: ${reasonOf(error)}`),
  }).catch((error: unknown) => {
    if (error instanceof JournalCorrupt) throw new Error(corruptJournalMessage(folder, error));
    throw error;
  });
  const shutDown = (): void => {
    if (isStopping) return;
    isStopping = true;
    void node.stop().then(() => process.exit(0));
  };
  process.on('SIGTERM', shutDown);
  process.on('SIGINT', shutDown);
  if (exitWithStdin) process.stdin.on('end', shutDown).on('error', shutDown).resume();
  if (node.tornBytes > 0) {
    process.stderr.write(`truncated a torn write of ${node.tornBytes} bytes from ${folder}/${journalFile}\n`);
  }
  const { self, port } = { ...flags, port: node.port };
  process.stdout.write(
    `${JSON.stringify({ ready: true, node: self, port, incarnation: node.incarnation })}\n`,
  );
  node.host.onDecision = decisionLog(
    (text) => process.stdout.write(text),
    () => performance.now(),
  );
}

function corruptJournalMessage(folder: string, error: JournalCorrupt): string {
  return (
    `refusing to start: the journal ${folder}/${journalFile} is corrupt: ${error.message}. Starting without this ` +
    `data could lose acknowledged writes. Restore the file, or replace this node with a new one that has an empty folder.`
  );
}

/** System call errors, such as a full disk, are not bugs, so they need no stack trace. */
function reasonOf(error: Error): string {
  return 'syscall' in error ? error.message : (error.stack ?? error.message);
}

function exitWith(code: number, why: string): never {
  process.stderr.write(`${why}\n`);
  process.exit(code);
}
