/** The `jepsen` command: parses flags, calls `runTest`, and prints the verdict. */
import { Command } from 'commander';
import { jsonLine } from '../../../reports/data/text.ts';
import { suiteOfRun, type Suite } from '../../../reports/ci/cases.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { phraseIn } from '../../contract/messages/index.ts';
import type { RunProgress, RunResult, RunSettings } from '../../contract/runOptions.ts';
import { runTestWith } from '../../engine/runTest.ts';
import { flagArgs } from '../../text/flags.ts';
import { doctorCommand } from '../doctor.ts';
import { exitCodeOf } from '../exitCode.ts';
import { listCommand } from '../list.ts';
import { itemRules } from '../itemFlag.ts';
import { noteUnrevealedBug } from '../modelFlags.ts';
import { reportTo, type OutputFlags } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { marked } from '../summary.ts';
import { print, printNote } from '../terminal.ts';
import { warningLine } from '../words.ts';
import { addRunFlags, settingsIn } from './flags.ts';
import { LiveView } from './liveView.ts';
import { rejectUntested, searchText, verdictText } from './output.ts';
import { jepsenWords } from './words.ts';
import { purposes } from '../purposes.ts';

const examples = `
Examples:
  npm run jepsen -- --model raft --faults kill,partition --time-limit 1m
  npm run jepsen -- --model raft --bug ack-before-commit --seed 42
  npm run jepsen -- test/submissions/quorum-python --test stale-read
  npm run jepsen -- --system redis

Exit codes: 0 valid, 1 violation, 2 unknown, 3 the program could not be tested,
99 --fail-if, 130 interrupted, 254 usage error, 255 harness error.
Models, options and bugs: npm run list`;

export function jepsenCommand(): Command {
  const command = new Command('jepsen').description(purposes.jepsen);
  return addRunFlags(command)
    .addHelpText('after', examples)
    .argument('[path]', "your program's folder, or a file with your own test")
    .allowExcessArguments(true)
    .action(jepsen)
    .hook('postAction', noteUnrevealedBug)
    .addCommand(listCommand(), { hidden: true })
    .addCommand(doctorCommand(), { hidden: true });
}

async function jepsen(
  _path: unknown,
  flags: OutputFlags & { readonly item?: string },
  command: Command,
): Promise<void> {
  const { language } = flags;
  const words = jepsenWords[language];
  const typed = settingsIn(command);
  const settings = { ...typed, ...(await itemRules(flags.item, typed)), language };
  warnOfUnusedLoad(settings, language);
  if (settings.test === 'all') return (await import('./allTests.ts')).runAllTests(settings, flags);
  const { repeat = 1 } = settings;
  let startedMs = performance.now();
  let live: LiveView | undefined;
  let interrupted = false;
  const suites: Suite[] = [];
  let result: RunResult | undefined;
  const onProgress = (progress: RunProgress): void => {
    if (progress.kind === 'planned') {
      live?.stop();
      if (progress.whyRestarted !== undefined) printNote(phraseIn(progress.whyRestarted, language));
      else if (repeat > 1) printNote(words.run(suites.length + 1, repeat));
      (live = new LiveView(progress.config, process.stderr, language)).start();
    }
    if (progress.kind === 'status') live?.onView(progress.view);
    if (progress.kind === 'fault') live?.onRecord(progress.op);
    if (progress.kind === 'checking') live?.note(words.checking);
    if (progress.kind !== 'checked') return;
    live?.stop();
    ({ interrupted, result } = progress);
    if (flags.json !== true && result.problem === undefined)
      print(verdictText(progress, language, settings.test));
    const suite = suiteOfRun(result, (performance.now() - startedMs) / 1000, progress.explanation, language);
    // Some CI servers merge tests of the same name, so that a pass can hide a failure.
    suites.push(suites.length === 0 ? suite : { ...suite, name: `${suite.name} run ${suites.length + 1}` });
    startedMs = performance.now();
  };
  const stop = stopOnSignals(() => live?.note(words.healing));
  try {
    result = await runTestWith({ ...settings, signal: stop.signal, onProgress }, { suggestsSim: true });
    rejectUntested(result, language);
    const search = searchText(result, language);
    if (search !== undefined && flags.json !== true && !interrupted) print(search);
    if (repeat > 1 && flags.json !== true && !interrupted) print(tally(result, suites.length, language));
    process.exitCode = interrupted ? exitCodes.interrupted : exitCodeOf(result);
  } finally {
    live?.stop();
    stop.release();
    // Report a verdict that was reached even after an error, such as a full disk.
    if (result !== undefined && flags.json === true) process.stdout.write(jsonLine(result));
    if (result !== undefined) reportTo(flags.reporter, 'ordeal', suites);
  }
}

/** The last line of `--seeds`. */
function tally(result: RunResult, runs: number, language: Language): string {
  const words = jepsenWords[language];
  if (result.valid === 'unknown') return marked('unknown', words.oneUnknown(runs, result.seed));
  const isValid = exitCodeOf(result) === exitCodes.valid;
  return marked(isValid, isValid ? words.allValid(runs) : words.runFailed(runs, result.seed));
}

/** A directed test is the same test with or without these flags, so scripts may keep passing them. */
function warnOfUnusedLoad(settings: RunSettings, language: Language): void {
  const unused = flagArgs(settings, ['rate', 'concurrency', 'timeLimit', 'faultInterval']).join(' ');
  if (settings.test !== undefined && unused !== '')
    printNote(warningLine(jepsenWords[language].ignores(unused), language));
}
