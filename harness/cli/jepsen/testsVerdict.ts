/** The overall verdict of `--test all`, in `jepsen` and in `sim`. */
import { exitCodes } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import type { Validity } from '../../contract/verdict.ts';
import { sharedWords } from '../words.ts';

export interface TestsVerdict {
  readonly valid: Validity;
  readonly text: string;
  readonly exitCode: number;
}

/** `verdicts` has those of the `count` tests that finished. */
export function testsVerdict(
  verdicts: ReadonlyMap<string, Validity>,
  count: number,
  language: Language,
): TestsVerdict {
  const words = sharedWords[language];
  const named = (valid: Validity): string[] =>
    [...verdicts.keys()].filter((test) => verdicts.get(test) === valid);
  const [passed, failed, unknown] = [named(true), named(false), named('unknown')];
  const isComplete = verdicts.size === count;
  const valid = failed.length > 0 ? false : passed.length === count || 'unknown';
  const parts = [
    words.testsPassed(passed.length, count),
    ...(failed.length > 0 ? [`${words.failedTests}: ${failed.join(', ')}`] : []),
    ...(unknown.length > 0 ? [`${words.unknownTests}: ${unknown.join(', ')}`] : []),
    ...(isComplete ? [] : [words.interrupted]),
  ];
  const exitCode = valid === 'unknown' ? exitCodes.unknown : valid ? exitCodes.valid : exitCodes.invalid;
  return { valid, text: parts.join('; '), exitCode: isComplete ? exitCode : exitCodes.interrupted };
}
