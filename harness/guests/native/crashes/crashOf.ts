/** Gathers the facts about a node's crash, from its stderr and from the signal that ended it. */
import { crashLimits, type Crash } from '../../../contract/crash.ts';
import { nameOfSignal } from '../kernel/signals.ts';
import type { LastWords } from '../lastWords.ts';
import { backtraceOf } from './backtrace.ts';
import type { Dump } from './dump.ts';
import { shortened } from './frames.ts';
import { reportIn } from './reports.ts';

/** A signal that has ended one of a node's processes. */
export interface FatalSignal {
  readonly number: number;
  /** Only in a recorded run. */
  readonly dump: Dump | undefined;
}

interface Remains {
  /** The wait status of the node's first process. */
  readonly status: number;
  readonly lastWords: LastWords;
  readonly fatalSignal: FatalSignal | undefined;
}

/** A shell exits with this plus the signal that ended its command. */
const shellSignalBase = 128;

/** `folder` is the program's. */
export function crashOf(remains: Remains, folder: string, scratch: string): Crash {
  const { status, lastWords, fatalSignal } = remains;
  const number = signalBehind(remains);
  const signal = number === 0 ? undefined : nameOfSignal(number);
  const report = reportIn(lastWords.allLines(), signal ?? status >> 8);
  const dump = fatalSignal?.number === number ? fatalSignal.dump : undefined;
  const { stack, whyNoStack, frame: ofStack } = dump === undefined ? {} : backtraceOf(dump, scratch);
  const frame = report?.frame ?? ofStack;
  return {
    ...(signal !== undefined && { signal }),
    ...(report ? { cause: report.cause.slice(0, crashLimits.textLength) } : { lastLines: lastWords.lines() }),
    ...(frame && { frame: shortened(frame, folder) }),
    ...(stack && { stack: stack.map((one) => shortened(one, folder)) }),
    ...(whyNoStack && { whyNoStack }),
  };
}

/** 0 if there is none. */
function signalBehind({ status, fatalSignal }: Remains): number {
  const ofCommand = (status >> 8) - shellSignalBase;
  return fatalSignal?.number === ofCommand ? ofCommand : status & 0x7f;
}
