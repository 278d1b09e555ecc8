/** `sim --debug`: hands the terminal to a debugger, and says afterwards whether it changed the run. */
import { debugReplay } from '../../campaign/replay/debug.ts';
import type { Debugged } from '../../campaign/replay/debugTask.ts';
import { summaryOf } from '../../campaign/result.ts';
import type { SimOptions } from '../../campaign/simulate.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import { message, phraseIn, type Phrase } from '../../contract/messages/index.ts';
import type { OutputFlags } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { clearStatus, print } from '../terminal.ts';
import { simWords } from './words.ts';

/** Also sets the exit code, from the run without a debugger. One run that does not fail is no pass. */
export async function runDebugger(node: string, options: SimOptions, output: OutputFlags): Promise<void> {
  const { json, reporter, language } = output;
  if (options.isolation !== undefined) throw new UsageError(message('debug.sandbox'));
  if (json) throw new UsageError(message('debug.omit', { flag: '--json' }));
  if (reporter.length > 0) throw new UsageError(message('debug.omit', { flag: '--reporter' }));
  if (options.test !== undefined && options.replay !== undefined)
    throw new UsageError(message('debug.omit', { flag: '--test' }));
  let hasStarted = false;
  const stop = stopOnSignals(clearStatus, (signal) => signal === 'SIGINT' && hasStarted);
  const onStart = (program: string | undefined): void => {
    if (program !== undefined) print(simWords[language].replay.program(program));
    hasStarted = true;
  };
  const running = { ...options, language, signal: stop.signal, onStart };
  const debugged = await debugReplay(node, running).finally(() => stop.release());
  if (debugged === undefined) {
    process.exitCode = exitCodes.interrupted;
    return;
  }
  print(phraseIn(comparisonOf(debugged), language));
  process.exitCode = debugged.trial.kind === null ? exitCodes.unknown : exitCodes.invalid;
}

function comparisonOf(debugged: Debugged): Phrase {
  const { trial } = debugged;
  if (debugged.hash === null) return message('debug.left');
  // In the form that a plain replay prints.
  const expected = summaryOf([trial]).hash;
  const { hash } = summaryOf([{ ...trial, hash: debugged.hash }]);
  if (hash === expected) return message('debug.same-hash', { hash });
  return message('debug.other-hash', { hash, expected });
}
