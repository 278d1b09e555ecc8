/** `ordeal jepsen --test all`: runs every applicable directed test. A test that passes prints a single line. */
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { jsonLine, legible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { localized } from '../../contract/messages/index.ts';
import type { Checked, RunSettings } from '../../contract/runOptions.ts';
import type { Validity } from '../../contract/verdict.ts';
import { applicableTests } from '../../engine/applicableTests.ts';
import { settingsOf } from '../../engine/options.ts';
import { runRepeatedly } from '../../engine/runTest.ts';
import { effectiveSettings } from '../../engine/userSettings.ts';
import { reportTo, type OutputFlags } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { marked } from '../summary.ts';
import { print, printNote } from '../terminal.ts';
import { rejectUntested, verdictText } from './output.ts';
import { testsVerdict } from './testsVerdict.ts';
import { jepsenWords } from './words.ts';

export async function runAllTests(
  given: RunSettings,
  { json, reporter, language }: OutputFlags,
): Promise<void> {
  // Checked once: a planted bug need not be able to act in every test.
  const settings = effectiveSettings(settingsOf(given));
  const tests = await applicableTests(settings);
  const verdicts = new Map<string, Validity>();
  const suites: Suite[] = [];
  const stop = stopOnSignals(() => printNote(jepsenWords[language].stopping));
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
      suites.push({ ...suiteOfRun(result, seconds, checked.explanation, language), name: test });
      if (json === true) process.stdout.write(jsonLine({ test, ...result }));
      rejectUntested(result, language);
      verdicts.set(test, result.valid);
      if (json !== true) print(testText(`${test} (${at + 1}/${tests.length})`, checked, language));
    }
  } finally {
    stop.release();
    reportTo(reporter, 'ordeal', suites);
  }
  const { valid, text, exitCode } = testsVerdict(verdicts, tests.length, language);
  if (json !== true) print(`\n${marked(valid, text)}`);
  process.exitCode = exitCode;
}

function testText(title: string, checked: Checked, language: Language): string {
  const { valid, warnings } = localized(checked.result, language);
  const details =
    valid === true
      ? warnings.map((warning) => `! ${legible(warning)}`)
      : verdictText(checked, language).split('\n');
  return [marked(valid, title), ...details.map((line) => `  ${line}`.trimEnd())].join('\n');
}
