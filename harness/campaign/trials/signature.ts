/** Says when a shrunk or replayed run still fails in the same way as the original. */
import { brokenPromiseIn, promiseCheckerName } from '../../checkers/promises/record.ts';
import type { Crash, CrashFrame } from '../../contract/crash.ts';
import type { Op } from '../../contract/event.ts';
import type { Trial } from './trial.ts';

const crashPrefix = 'crash: ';
const bareCause = /^crash: (SIG[A-Z]+|exit)$/;

/**
 * Null if nothing failed. Scenarios store it, to be compared by `isSameFailure`. One of a user's checkers may
 * report several mistakes, of which some follow from removing operations, so its wording must match too.
 */
export function signatureOf(
  { kind, explanation, isAbandoned, crash }: Pick<Trial, 'crash' | 'kind' | 'explanation' | 'isAbandoned'>,
  history: readonly Op[],
  ownCheckers: readonly string[],
): string | null {
  if (isAbandoned) return 'abandoned';
  if (kind === promiseCheckerName && !ownCheckers.includes(kind))
    return `${kind}: ${brokenPromiseIn(history)?.rule}`;
  if (kind === 'crash') return crashSignatureOf({ explanation, ...(crash && { crash }) });
  return kind !== null && ownCheckers.includes(kind) ? `${kind}: ${wordingOf(explanation, history)}` : kind;
}

/**
 * Whether two signatures name one failure, although the program may have been edited or built differently. The place of a crash
 * counts if both have one: a signal has none in a search, or without gdb. Otherwise its last line of output does, since a log line
 * may have been added before that.
 */
export function isSameFailure(one: string | null, other: string | null): boolean {
  if (!one?.startsWith(crashPrefix) || !other?.startsWith(crashPrefix)) return one === other;
  const [cause, place, ...output] = one.split('\n');
  const [otherCause, otherPlace, ...otherOutput] = other.split('\n');
  if (cause !== otherCause) return false;
  return place && otherPlace ? place === otherPlace : output.at(-1) === otherOutput.at(-1);
}

/** Whether `isSameFailure` would have only a bare signal or exit to go by, which any two mistakes may share. */
export function isGuess(one: string, other: string): boolean {
  const [cause = '', place, ...output] = one.split('\n');
  const [, otherPlace] = other.split('\n');
  return bareCause.test(cause) && !(place && otherPlace) && output.length === 0;
}

/** What two crashes with one cause have in common. For an executable, its lines are the cause, the place, and any last output. */
export function crashSignatureOf({ explanation, crash }: Pick<Trial, 'explanation' | 'crash'>): string {
  if (crash === undefined) return withoutDetails(explanation);
  const cause = withoutDetails(causeOf(crash)).replaceAll(/"[^"]*"/g, '""');
  return [crashPrefix + cause, placeOf(crash.frame ?? {}), ...tellingLines(crash).map(withoutDetails)].join(
    '\n',
  );
}

/** A sanitizer that catches a signal has found the same mistake as a plain build. */
function causeOf({ cause, signal }: Crash): string {
  return cause?.replace(/^\w+Sanitizer: (SEGV|BUS|FPE|ILL)$/, 'SIG$1') ?? signal ?? 'exit';
}

/** A program may say why it exits or aborts. What it printed before any other signal is a matter of chance. */
function tellingLines({ signal, lastLines = [] }: Crash): readonly string[] {
  return signal === undefined || signal === 'SIGABRT' ? lastLines : [];
}

/** The function, or else the file. Edits move lines, and compilers number closures and the copies of a function. */
function placeOf({ name, file = '' }: CrashFrame): string {
  return name?.replace(/\.(isra|part|constprop|cold|func\d+)\b.*/, '') ?? file.split('/').at(-1)!;
}

/** Without numbers, addresses, and the folders of files. */
function withoutDetails(text: string): string {
  return text.replaceAll(/\/[^\n"'():]{0,300}\/(?=[\w-]+\.\w)/g, '').replaceAll(/0x[\da-f]+|\d+/g, '');
}

/** The distinct words of a message, without the numbers and values that it quotes, and without a plural's ending. */
function wordingOf(text: string, history: readonly Op[]): string {
  const values = history.filter(({ process }) => process !== 'nemesis').map(({ value }) => value);
  const quoted = new Set(wordsOf(JSON.stringify(values)));
  const words = wordsOf(text).filter((word) => !quoted.has(word) && !/\d/.test(word));
  return [...new Set(words.map((word) => word.replace(/s$/, '')))].join(' ');
}

function wordsOf(text: string): readonly string[] {
  return text.match(/[\p{L}\d]+/gu) ?? [];
}
