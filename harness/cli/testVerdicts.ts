/** The verdicts of directed tests, in `jepsen` and in `sim`. The first failure is told in full, and each other in one line. */
import { legible, truncated } from '../../reports/data/text.ts';
import { exitCodes } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import type { Validity } from '../contract/verdict.ts';
import { marked, paragraph } from './summary.ts';
import { sharedWords, withCommand } from './words.ts';

export interface EndedTest {
  readonly name: string;
  readonly valid: Validity;
  /** All that there is to say. For a pass, these are its warnings. */
  readonly details: readonly string[];
  /** Why it did not pass. Only the first line is used. */
  readonly reason: string;
  /** The command that repeats it. */
  readonly command: string | undefined;
}

const reasonLengthMax = 160;

export class TestVerdicts {
  private readonly language: Language;
  private readonly verdicts: Validity[] = [];
  private readonly warnings = new Set<string>();
  private isAnnounced = false;

  constructor(language: Language) {
    this.language = language;
  }

  /** The headline of the first failure, which has to be added next. Its details take longer than its verdict. */
  announceFailure(name: string): string {
    this.isAnnounced = true;
    return paragraph(false, sharedWords[this.language].testFailed(name), []);
  }

  /** Returns the text to print. The first test without a verdict is told in full too, unless one has failed. */
  add({ name, valid, details, reason, command }: EndedTest): string {
    const { language, verdicts, warnings } = this;
    const words = sharedWords[language];
    const isFirst = !verdicts.includes(valid) && !verdicts.includes(false);
    verdicts.push(valid);
    if (valid === true) {
      const unsaid = details.filter((warning) => !warnings.has(warning));
      for (const warning of unsaid) warnings.add(warning);
      return paragraph(valid, words.testPassed(name), unsaid);
    }
    const title = valid === false ? words.testFailed(name) : words.testUnknown(name);
    const whole = paragraph(valid, title, details);
    if (isFirst) return this.isAnnounced ? whole.slice(whole.indexOf('\n') + 1) : whole;
    const why = truncated(reason.split('\n')[0]!, reasonLengthMax);
    const line = command === undefined ? why : withCommand(why, command, language);
    return `${marked(valid, legible(title))}: ${legible(line)}`;
  }

  /** Of `count` tests, some of which may not have ended. */
  overall(count: number): { readonly text: string; readonly exitCode: number } {
    const words = sharedWords[this.language];
    const ended = this.verdicts.length;
    const failed = this.verdicts.filter((valid) => valid === false).length;
    const unknown = this.verdicts.filter((valid) => valid === 'unknown').length;
    const problems = [
      ...(failed > 0 ? [words.testsFailed(failed, count)] : []),
      ...(unknown > 0 ? [words.testsUnknown(unknown, count)] : []),
      ...(ended < count ? [words.testsStopped(ended, count)] : []),
    ];
    if (problems.length === 0)
      return { text: marked(true, words.testsPassed(count)), exitCode: exitCodes.valid };
    const exitCode = failed > 0 ? exitCodes.invalid : exitCodes.unknown;
    return {
      text: marked(failed > 0 ? false : 'unknown', problems.join('; ')),
      exitCode: ended < count ? exitCodes.interrupted : exitCode,
    };
  }
}
