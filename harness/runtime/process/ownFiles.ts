/**
 * An experiment that tells whether nodes exit because of their own files. A restart can fail for many reasons that are not
 * the program's: a port in TIME_WAIT, a peer that is down, a missing tool. Those also stop a node that has only the files of
 * its first start. So each node starts with those and with its own in turn, while all other nodes are up.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import { startupMs, type ProcessFailure } from '../../contract/processFailure.ts';
import { errorLineIn, mentionsError, mentionsShortage } from '../../text/errorLine.ts';
import { reportsPortInUse } from './portProblem.ts';
import { NotStarted } from './readiness.ts';

/** A node that the experiment may start and kill. */
export interface TestedNode {
  readonly node: NodeId;
  /** How it last ended. Undefined while it is up. */
  readonly failure: ProcessFailure | undefined;
  start(signal: AbortSignal): Promise<void>;
  /** Kills it. With `first`, it next starts with the files of its first start, and its own are kept. */
  useFiles(which: 'own' | 'first'): Promise<void>;
}

/** A program that fails half of its starts by chance gives the whole pattern in one experiment of 256. */
const rounds = 3;
/** How long a node must stay up with its first files, at least. */
const holdMsMin = 1000;
const pollMs = 25;
/** A process raises these itself. Any other signal may come from a person or from a limit. */
const ownSignals: readonly string[] = ['SIGABRT', 'SIGBUS', 'SIGFPE', 'SIGILL', 'SIGSEGV', 'SIGTRAP'];
/** How a shell reports that its child got SIGHUP, SIGINT, SIGKILL, SIGTERM, SIGXCPU or SIGXFSZ. */
const killedChildCodes: readonly number[] = [129, 130, 137, 143, 152, 153];

/** Whether the process ended by itself, and names nothing that the machine denied it. */
export function isOwnExit({ ending, output, takenPort }: ProcessFailure): boolean {
  if (takenPort !== undefined || reportsPortInUse(output) || mentionsShortage(output)) return false;
  if (ending.kind === 'signal') return ownSignals.includes(ending.signal);
  return ending.kind === 'exit' && !killedChildCodes.includes(ending.code);
}

/** `down` are all the nodes that are down. Returns those that exit on their own files. Every node has these again afterwards. */
export async function failingOnOwnFiles(
  down: readonly TestedNode[],
  signal: AbortSignal,
): Promise<readonly NodeId[]> {
  // Whatever stopped a node may have passed. That must show before its peers have met it without its files.
  const retries = await Promise.all(down.map((node) => attempt(node, startupMs, signal)));
  const failed = down.flatMap((node, at) => {
    const exit = retries[at];
    return exit === undefined ? [] : [{ node, exit }];
  });
  if (!failed.every(({ exit }) => exit.failure !== undefined && isOwnExit(exit.failure))) return [];
  try {
    const holding = await Promise.all(failed.map(({ node, exit }) => runsOnFirstFiles(node, exit, signal)));
    const proven: NodeId[] = [];
    let areAllUp = holding.every(Boolean);
    for (const { node, exit } of failed) {
      areAllUp &&= down.every(({ failure }) => failure === undefined);
      if (areAllUp && (await alternates(node, exit, signal))) proven.push(node.node);
    }
    return signal.aborted ? [] : proven;
  } finally {
    for (const { node } of failed) await node.useFiles('own');
  }
}

interface Exit {
  /** Undefined if no process failed. */
  readonly failure: ProcessFailure | undefined;
  readonly afterMs: number;
}

/** It ends with the first files, so that a port which has become unusable meanwhile is not taken for its own. */
async function alternates(node: TestedNode, first: Exit, signal: AbortSignal): Promise<boolean> {
  for (let round = 0; round < rounds && !signal.aborted; round++) {
    await node.useFiles('own');
    const exit = await attempt(node, startupMs, signal);
    if (exit === undefined || !isSameExit(exit, first)) return false;
    if (!(await runsOnFirstFiles(node, exit, signal))) return false;
  }
  return true;
}

async function runsOnFirstFiles(node: TestedNode, { afterMs }: Exit, signal: AbortSignal): Promise<boolean> {
  await node.useFiles('first');
  return (await attempt(node, Math.max(holdMsMin, 2 * afterMs), signal)) === undefined;
}

/** Undefined if the node starts, and then stays up for this long. */
async function attempt(node: TestedNode, holdMs: number, signal: AbortSignal): Promise<Exit | undefined> {
  const startedMs = performance.now();
  const exitWith = (failure: Exit['failure']): Exit => ({ failure, afterMs: performance.now() - startedMs });
  try {
    await node.start(signal);
  } catch (error) {
    return exitWith(error instanceof NotStarted ? error.failure : undefined);
  }
  const endMs = performance.now() + holdMs;
  while (node.failure === undefined && performance.now() < endMs && !signal.aborted) await sleep(pollMs);
  return node.failure && exitWith(node.failure);
}

/** Times, addresses and positions in an error may differ. A line that reports none may be left from another start. */
function isSameExit({ failure }: Exit, { failure: first }: Exit): boolean {
  const signatureOf = ({ ending, output }: ProcessFailure): string => {
    const line = errorLineIn(output);
    return JSON.stringify([ending, mentionsError(line) ? line.replaceAll(/\w*\d\w*/g, '0') : '']);
  };
  if (failure === undefined || first === undefined) return false;
  return isOwnExit(failure) && signatureOf(failure) === signatureOf(first);
}
