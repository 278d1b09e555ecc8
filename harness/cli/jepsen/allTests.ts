/** `ordeal jepsen --test all`: runs every applicable directed test. A test that passes prints a single line. */
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { jsonLine, legible } from '../../../reports/data/text.ts';
import type { Checked, RunSettings } from '../../contract/runOptions.ts';
import type { Validity } from '../../contract/verdict.ts';
import { applicableTests } from '../../engine/applicableTests.ts';
import { settingsOf } from '../../engine/options.ts';
import { runRepeatedly } from '../../engine/runTest.ts';
import { effectiveSettings } from '../../engine/userSettings.ts';
import { reportTo } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { marked } from '../summary.ts';
import { rejectUntested, verdictText, type OutputFlags } from './output.ts';
import { testsVerdict } from './testsVerdict.ts';

export async function runAllTests(given: RunSettings, { json, reporter }: OutputFlags): Promise<void> {
  // Checked once: a planted bug need not be able to act in every test.
  const settings = effectiveSettings(settingsOf(given));
  const tests = await applicableTests(settings);
  const verdicts = new Map<string, Validity>();
  const suites: Suite[] = [];
  const stop = stopOnSignals(() => process.stderr.write('stopping (Ctrl-C again to quit)\n'));
  try {
    for (const [at, test] of tests.entries()) {
      const startedMs = performance.now();
      const runs: Checked[] = [];
      const result = await runRepeatedly(
        { ...settings, test },
        {
          signal: stop.signal,
          onProgress: (progress) => {
            if (progress.kind === 'checked') runs.push(progress);
          },
        },
      );
      const checked = runs.find((run) => run.result.folder === result.folder);
      if (stop.signal.aborted || checked === undefined || checked.interrupted) break;
      const seconds = (performance.now() - startedMs) / 1000;
      suites.push({ ...suiteOfRun(result, seconds, checked.explanation), name: test });
      if (json === true) process.stdout.write(jsonLine({ test, ...result }));
      rejectUntested(result);
      verdicts.set(test, result.valid);
      if (json !== true)
        process.stdout.write(`${testText(`${test} (${at + 1}/${tests.length})`, checked)}\n`);
    }
  } finally {
    stop.release();
    reportTo(reporter, 'ordeal', suites);
  }
  const { valid, text, exitCode } = testsVerdict(verdicts, tests.length);
  if (json !== true) process.stdout.write(`\n${marked(valid, text)}\n`);
  process.exitCode = exitCode;
}

function testText(title: string, checked: Checked): string {
  const { valid, warnings } = checked.result;
  const details =
    valid === true ? warnings.map((warning) => `! ${legible(warning)}`) : verdictText(checked).split('\n');
  return [marked(valid, title), ...details.map((line) => `  ${line}`.trimEnd())].join('\n');
}
