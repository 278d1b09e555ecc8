/** `ordeal sim --test`: prints one line for a test that passes, and the findings of one that does not. */
import { plural } from '../../../reports/data/format.ts';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Validity } from '../../contract/verdict.ts';
import { directedTestNamed } from '../../directed/index.ts';
import type { SimOptions } from '../../engine/sim/simulate.ts';
import { simulateTests, type TestResult } from '../../engine/sim/simulateTests.ts';
import { runPaths } from '../../store/runFolder.ts';
import { testsVerdict } from '../jepsen/testsVerdict.ts';
import { spelled } from '../spelling.ts';
import { marked } from '../summary.ts';
import { clearProgress } from './progress.ts';
import { campaignJson, diagnosisLines, whyUnknown } from './summary.ts';
import { sourceLines } from './sourceLines.ts';

/** Also sets the exit code. */
export async function printTests(options: SimOptions, isJson: boolean): Promise<void> {
  const verdicts = new Map<string, Validity>();
  const count = await simulateTests(options, (result, total) => {
    verdicts.set(result.test, result.valid);
    clearProgress();
    const title = total === 1 ? result.test : `${result.test} (${verdicts.size}/${total})`;
    process.stdout.write(`${isJson ? campaignJson(result) : testText(title, result)}\n`);
  });
  const { valid, text, exitCode } = testsVerdict(verdicts, count);
  if (!isJson && count > 1) process.stdout.write(`\n${marked(valid, text)}\n`);
  process.exitCode = options.signal?.aborted === true ? exitCodes.interrupted : exitCode;
}

function testText(title: string, result: TestResult): string {
  const { valid, seeds, failures, caveats, test } = result;
  const [first] = failures;
  const diagnosis = (first?.shrunk ?? first?.unshrunk)?.diagnosis;
  const details =
    first === undefined
      ? [...whyUnknown(result), ...caveats.map((caveat) => `warning: ${caveat}`)]
      : [
          ...(diagnosis === undefined
            ? [
                `${first.kind}: ${first.explanation}`,
                `This test catches a program that ${directedTestNamed(test)?.mistake}.`,
              ]
            : diagnosisLines(diagnosis)),
          ...sourceLines((first.shrunk ?? first.unshrunk)?.lines),
          ...(seeds > 1 ? [`${failures.length} of ${plural(seeds, 'seed')} failed`] : []),
          ...(first.folder === undefined ? [] : [`report  ${runPaths(first.folder).report}`]),
          `repeat  ${spelled(first.repro)}`,
        ];
  return [
    marked(valid, title),
    ...details.flatMap((text) => legible(text).split('\n')).map((line) => `  ${line}`),
  ].join('\n');
}
