/** `verify`: a test file as an assertion, for any test runner. The library loads this file, so it must stay small. */
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Interrupted } from '../contract/exit.ts';
import { linesOfPart, partsOf, type Explanation, type StoredExplanation } from '../contract/explanation.ts';
import type { RunProgress, RunResult, RunTestOptions } from '../contract/runOptions.ts';
import { withoutInvariantWarning } from '../results/invariantWarning.ts';
import { runTest } from './runTest.ts';

export type VerifyOptions = Pick<
  RunTestOptions,
  | ('repeat' | 'seed' | 'timeLimit' | 'set' | 'nodes' | 'workload' | 'guarantee' | 'concurrency' | 'rate')
  | ('faults' | 'faultInterval' | 'tornWrites' | 'schedule' | 'network' | 'out' | 'signal' | 'onProgress')
  | 'hostFaults'
>;

/** A run found a violation, or could not reach a verdict. */
export class VerificationError extends Error {
  override name = 'VerificationError';
  declare readonly result: RunResult;

  constructor(result: RunResult, explanation?: Explanation) {
    super(messageOf(result, explanation));
    // Not enumerable, because test runners would print all of it.
    Object.defineProperty(this, 'result', { value: result });
  }
}

/**
 * Runs the test that `file` exports, `repeat` times, and resolves to the last result if every run is valid. The warnings of
 * valid runs become process warnings.
 *
 * @throws VerificationError with the explanation, the report's path and the command that reproduces the run.
 * @throws Interrupted if `signal` aborts before a violation is found.
 * @throws UsageError if the file or the options are invalid.
 */
export async function verify(file: string | URL, options: VerifyOptions = {}): Promise<RunResult> {
  const system = pathOf(file);
  let explanation: Explanation | undefined;
  let interrupted = false;
  const warnings = new Set<string>();
  const onProgress = (progress: RunProgress): void => {
    if (progress.kind === 'checked') {
      ({ explanation, interrupted } = progress);
      for (const warning of progress.result.warnings) warnings.add(warning);
    }
    options.onProgress?.(progress);
  };
  const result = await runTest({ ...options, system, onProgress });
  if (interrupted && result.valid !== false) throw new Interrupted(`the test ${system} was interrupted`);
  if (result.valid !== true) throw new VerificationError(result, explanation);
  for (const warning of warnings) process.emitWarning(`${result.model}: ${warning}`, 'OrdealWarning');
  return result;
}

function messageOf(result: RunResult, explanation: Explanation | undefined): string {
  const { model, valid, problem, reasons, folder, repro } = result;
  const { warnings } = explanation?.invariant === undefined ? result : withoutInvariantWarning(result);
  const details =
    valid === false && explanation !== undefined
      ? detailsOf(explanation)
      : problem === undefined
        ? reasons
        : [problem.explanation];
  const headline = valid === false ? (explanation?.headline ?? 'Violation found') : 'No verdict';
  const lines = [
    `${model}: ${headline}`,
    ...[...details, ...warnings.map((warning) => `! ${warning}`)].map(indented),
    `report  ${pathToFileURL(`${folder}/report.html`).href}`,
    `repeat  ${repro}`,
  ];
  return printable(lines.join('\n'));
}

export function pathOf(file: string | URL): string {
  return String(file).startsWith('file:') ? fileURLToPath(String(file)) : String(file);
}

export function detailsOf(explanation: StoredExplanation): readonly string[] {
  return partsOf(explanation).flatMap(linesOfPart);
}

export function indented(text: string): string {
  return text.replace(/^/gm, '  ');
}

/** Values and errors come from the system under test, and may contain terminal escapes. */
export function printable(text: string): string {
  return text.replace(/[^\P{Cc}\n]/gu, '?');
}
