/** `ordeal jepsen --test all`: runs every applicable directed test. */
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { jsonLine } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { localized } from '../../contract/messages/index.ts';
import type { Checked, RunSettings } from '../../contract/runOptions.ts';
import { applicableTests } from '../../engine/applicableTests.ts';
import { settingsOf } from '../../engine/options.ts';
import { runRepeatedly } from '../../engine/runTest.ts';
import { effectiveSettings } from '../../engine/userSettings.ts';
import { reportTo, type OutputFlags } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { headline } from '../summary.ts';
import { print, printNote } from '../terminal.ts';
import { TestVerdicts, type EndedTest } from '../testVerdicts.ts';
import { rejectUntested, verdictText } from './output.ts';
import { jepsenWords } from './words.ts';

export async function runAllTests(
  given: RunSettings,
  { json, reporter, language }: OutputFlags,
): Promise<void> {
  // Checked once: a planted bug need not be able to act in every test.
  const settings = effectiveSettings(settingsOf(given));
  const tests = await applicableTests(settings);
  const verdicts = new TestVerdicts(language);
  const suites: Suite[] = [];
  const stop = stopOnSignals(() => printNote(jepsenWords[language].stopping));
  try {
    for (const test of tests) {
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
      const text = verdicts.add(endedTest(test, checked, language));
      if (json !== true) print(text);
    }
  } finally {
    stop.release();
    reportTo(reporter, 'ordeal', suites);
  }
  const { text, exitCode } = verdicts.overall(tests.length);
  if (json !== true) print(text);
  process.exitCode = exitCode;
}

function endedTest(name: string, checked: Checked, language: Language): EndedTest {
  const results = localized(checked.result, language);
  const { valid, warnings, repro } = results;
  const reason = headline(results, checked.explanation, language);
  const below = verdictText(checked, language)
    .split('\n')
    .slice(1)
    .filter((line) => line !== '');
  const details =
    valid === true
      ? warnings.map((warning) => `! ${warning}`)
      : [reason, ...below.map((line) => line.replace(/^ {2}/, ''))];
  return { name, valid, details, reason, command: repro };
}
