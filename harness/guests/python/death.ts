/** Explains why a life died without a word, from its signal and the stacks in its log (ordeal_guest/watchdog.py). */
import { constants } from 'node:os';
import { relative } from 'node:path';
import { outsideSignalOf } from '../../contract/disturbance.ts';
import { message } from '../../contract/messages/index.ts';
import { describeExcess, filesBelow } from '../fileLimits.ts';
import { guestLimits, type WatchdogReport } from '../watchdog.ts';
import type { Remains } from './forkServer.ts';
import type { ServerSettings } from './protocol.ts';

export interface Death {
  readonly kind: WatchdogReport['kind'] | 'unsupported' | 'crash';
  /** The feature if it is unsupported. Otherwise it completes "n1 …". */
  readonly text: string;
  readonly mayBeFromOutside?: boolean;
}

export function explainDeath(remains: Remains, { folder, limits, scratch }: ServerSettings): Death {
  const log = remains.log();
  const place = placeIn(log, folder);
  const [signal] = Object.entries(constants.signals).find(([, number]) => number === remains.signal) ?? [];
  // Which limit a growing loop reaches first depends on the machine's speed.
  if (signal === 'SIGUSR1' || (signal === 'SIGPROF' && remains.peakBytes > 2 * guestLimits.stepBytes))
    return {
      kind: 'out-of-memory',
      text: message('python-memory', { limit: limits.memoryBytes / 2 ** 30, where: place }).text,
    };
  if (signal === 'SIGPROF')
    return {
      kind: 'endless-loop',
      text: message('python-loop', { limit: limits.stepCpuSeconds, where: place }).text,
    };
  // A real process might have been woken by one of its other threads, so the program is not blamed.
  if (signal === 'SIGALRM')
    return { kind: 'unsupported', text: message('blocks-in-c', { where: place }).text };
  if (signal === 'SIGSYS')
    return { kind: 'unsupported', text: message('socket-in-c', { where: place }).text };
  if (signal === 'SIGXFSZ') return { kind: 'unsupported', text: describeExcess(filesBelow(scratch)) + place };
  if (signal !== undefined)
    return {
      kind: 'crash',
      text: message('ended-by', { signal, where: place }).text,
      mayBeFromOutside: outsideSignalOf({ kind: 'signal', signal }) !== undefined,
    };
  return { kind: 'crash', text: `ended unexpectedly\n${log.slice(-2000)}`.trimEnd() };
}

/** The innermost frame of the program in the one thread that was not waiting for the baton. */
function placeIn(log: string, folder: string): string {
  const stacks = log.split(/^(?:Current t|T)hread 0x.*\n/m).slice(1);
  const running = stacks.find((stack) => !/^.* in pass_baton$/m.test(stack.split('\n')[0] ?? '')) ?? '';
  const frames = [...running.matchAll(/^ {2}File "(.*)", line (\d+)/gm)].map(([, path = '', line]) => ({
    path: relative(folder, unescaped(path)),
    line,
  }));
  const own = frames.find(({ path }) => !/^\.\.\/|^<|-packages\/|ordeal_guest\//.test(path));
  return own === undefined ? '' : message('at-line', { path: own.path, line: own.line! }).text;
}

/** The stacks are in ASCII. */
function unescaped(path: string): string {
  const character = (escape: string): string => String.fromCodePoint(parseInt(escape.slice(2), 16));
  return path.replace(/\\(x[\da-f]{2}|u[\da-f]{4}|U[\da-f]{8})/g, character);
}
