/** `ordeal jepsen --test all`: runs every applicable directed test. A test that passes prints a single line. */
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { plural } from '../../../reports/data/format.ts';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Checked, RunSettings } from '../../contract/runOptions.ts';
import type { Validity } from '../../contract/verdict.ts';
import { applicableTests } from '../../engine/applicableTests.ts';
import { runTest } from '../../engine/runTest.ts';
import { reportTo } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { marked } from '../summary.ts';
import { rejectUntested, verdictText, type OutputFlags } from './output.ts';

export async function runAllTests(settings: RunSettings, { json, reporter }: OutputFlags): Promise<void> {
  const tests = await applicableTests(settings);
  const verdicts = new Map<string, Validity>();
  const suites: Suite[] = [];
  const stop = stopOnSignals(() => process.stderr.write('stopping (Ctrl-C again to quit)\n'));
  try {
    for (const [at, test] of tests.entries()) {
      const startedMs = performance.now();
      const runs: Checked[] = [];
      const result = await runTest({
        ...{ ...settings, test, signal: stop.signal },
        onProgress: (progress) => {
          if (progress.kind === 'checked') runs.push(progress);
        },
      });
      const checked = runs.find((run) => run.result.folder === result.folder);
      if (stop.signal.aborted || checked === undefined || checked.interrupted) break;
      const seconds = (performance.now() - startedMs) / 1000;
      suites.push({ ...suiteOfRun(result, seconds, checked.explanation), name: test });
      if (json === true) process.stdout.write(`${JSON.stringify({ test, ...result })}\n`);
      rejectUntested(result);
      verdicts.set(test, result.valid);
      if (json !== true)
        process.stdout.write(`${testText(`${test} (${at + 1}/${tests.length})`, checked)}\n`);
    }
  } finally {
    stop.release();
    reportTo(reporter, 'ordeal', suites);
  }
  const named = (valid: Validity): string[] => tests.filter((test) => verdicts.get(test) === valid);
  const [passed, failed, unknown] = [named(true), named(false), named('unknown')];
  const isComplete = verdicts.size === tests.length;
  const valid = failed.length > 0 ? false : passed.length === tests.length || 'unknown';
  const parts = [
    `${passed.length} of ${plural(tests.length, 'test')} passed`,
    ...(failed.length > 0 ? [`failed: ${failed.join(', ')}`] : []),
    ...(unknown.length > 0 ? [`unknown: ${unknown.join(', ')}`] : []),
    ...(isComplete ? [] : ['interrupted']),
  ];
  if (json !== true) process.stdout.write(`\n${marked(valid, parts.join('; '))}\n`);
  const exitCode = valid === 'unknown' ? exitCodes.unknown : valid ? exitCodes.valid : exitCodes.invalid;
  process.exitCode = isComplete ? exitCode : exitCodes.interrupted;
}

function testText(title: string, checked: Checked): string {
  const { valid, warnings } = checked.result;
  const details =
    valid === true ? warnings.map((warning) => `! ${legible(warning)}`) : verdictText(checked).split('\n');
  return [marked(valid, title), ...details.map((line) => `  ${line}`.trimEnd())].join('\n');
}
