/** `simulate`: the counterpart of `verify` in virtual time. The library loads this file, so it must stay small. */
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Interrupted, UsageError } from '../contract/exit.ts';
import {
  sharedOptionNames,
  type SimulateOptions,
  type SimulateSettings,
  type SimulationFailure,
  type SimulationResult,
} from '../contract/simulation.ts';
import { unknownName } from '../text/choice.ts';
import { settingsOf } from './options.ts';
import { detailsOf, indented, pathOf, printable } from './verify.ts';
import { askWorker } from './worker.ts';

/** A campaign found a violation, or could not reach a verdict. */
export class SimulationError extends Error {
  override name = 'SimulationError';
  declare readonly result: SimulationResult;

  constructor(test: string, result: SimulationResult) {
    super(messageOf(test, result));
    // Not enumerable, because test runners would print all of it.
    Object.defineProperty(this, 'result', { value: result });
  }
}

/**
 * Runs the test that `file` exports in virtual time, with many seeds, and resolves if they pass. It stops at the first failure,
 * which it shrinks and stores. The warnings of a pass become process warnings.
 *
 * @throws SimulationError with the explanation, the report's path and the command that replays the failure.
 * @throws Interrupted if `signal` aborts before a violation is found.
 * @throws UsageError if the file or the options are invalid, or if the test cannot be simulated.
 */
export async function simulate(file: string | URL, options: SimulateOptions = {}): Promise<SimulationResult> {
  const system = pathOf(file);
  const campaign = campaignOf(system, options);
  const { signal } = options;
  const result = (await askWorker({}, { signal }, { campaign })) as SimulationResult;
  if (signal?.aborted && result.valid !== false) throw new Interrupted(`the test ${system} was interrupted`);
  const test = basename(system);
  if (result.valid !== true) throw new SimulationError(test, result);
  for (const warning of result.warnings) process.emitWarning(`${test}: ${warning}`, 'OrdealWarning');
  return result;
}

/** The campaign checks the bounds of the numbers. Throws UsageError. */
function campaignOf(system: string, options: SimulateOptions): SimulateSettings {
  if (typeof options !== 'object' || options === null)
    throw new UsageError('simulate needs an object of options, such as { seeds: 200 }');
  const { seeds, profile, jobs, shrink, ...shared } = options;
  const own = { seeds, profile, jobs, shrink };
  const names = [...sharedOptionNames, ...Object.keys(own)];
  const unknown = Object.keys(shared).find((name) => !names.includes(name));
  if (unknown !== undefined) throw unknownName('option', names, unknown);
  if (typeof (shrink ?? true) !== 'boolean') throw new UsageError('shrink must be true or false');
  if (typeof (profile ?? '') !== 'string') throw new UsageError('profile must be a string');
  return { ...settingsOf(shared), ...own, system } as SimulateSettings;
}

function messageOf(
  test: string,
  { failures: [failure], reasons, warnings, repro }: SimulationResult,
): string {
  const notes = warnings.map((warning) => `! ${warning}`);
  const lines = failure
    ? failureLines(failure, notes)
    : ['No verdict', ...[...reasons, ...notes].map(indented), `repeat  ${repro}`];
  return printable(`${test}: ${lines.join('\n')}`);
}

function failureLines(failure: SimulationFailure, notes: readonly string[]): readonly string[] {
  const { seed, kind, folder, shrunk, unshrunk, repro } = failure;
  const stored = shrunk ?? unshrunk;
  const details = stored?.diagnosis ? detailsOf(stored.diagnosis) : [(stored ?? failure).explanation];
  const lines = [
    stored?.diagnosis?.headline ?? `Violation found: ${kind}`,
    ...[...details, ...notes].map(indented),
  ];
  if (shrunk !== undefined) {
    const { faults, operations, finalOperations = 0, steps = [] } = shrunk;
    lines.push(
      `shrunk  seed ${seed} to ${counted(faults, 'fault')} and ${counted(operations - finalOperations, 'operation')}`,
      ...steps.map(indented),
    );
  }
  if (stored !== undefined)
    lines.push(`report  ${pathToFileURL(`${folder}/report.html`).href}`, `replay  ${stored.repro}`);
  return [...lines, `repeat  ${repro}`];
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
