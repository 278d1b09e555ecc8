/** Explains a crash from its facts. */
import { isDeepStrictEqual } from 'node:util';
import type { Crash, CrashFrame } from '../contract/crash.ts';
import { joined, message, type Phrase } from '../contract/messages/index.ts';

/** results.json has the rest. */
const stackLinesMax = 12;

/** The indented lines follow `headline`, such as "n1 was ended by SIGSEGV". */
export function explainCrash(headline: Phrase, crash: Crash): Phrase {
  const { cause, lastLines = [], frame, stack, whyNoStack } = crash;
  const lines: Phrase[] = cause === undefined ? [...lastLines] : [cause];
  if (frame !== undefined) lines.push(message('crash-frame', { frame: frameText(frame) }));
  if (stack !== undefined) lines.push(...stackLines(stack));
  if (stack !== undefined && frame?.line === undefined) lines.push(message('crash-without-lines'));
  if (whyNoStack !== undefined) lines.push(message(`crash-${whyNoStack}`));
  return joined([headline, ...lines], '\n  ');
}

/** A recursion takes one line. */
function stackLines(stack: readonly CrashFrame[]): readonly string[] {
  const starts = [...stack.keys()].filter((at) => !isDeepStrictEqual(stack[at], stack[at - 1]));
  const lines = starts.map((first, at) => {
    const last = (starts[at + 1] ?? stack.length) - 1;
    const numbers = last === first ? first : `${first}–${last}`;
    return `  #${numbers} ${frameText(stack[first]!)}`;
  });
  return lines.length > stackLinesMax ? [...lines.slice(0, stackLinesMax), '  …'] : lines;
}

function frameText({ name, file, line, binary = '?', address }: CrashFrame): string {
  const inBinary = address === undefined ? binary : `${binary}+0x${address.toString(16)}`;
  const place = file === undefined || line === undefined ? inBinary : `${file}:${line}`;
  return name === undefined ? place : `${place} (${name})`;
}
