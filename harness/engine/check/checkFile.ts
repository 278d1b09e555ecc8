/** Checks one recorded history: reads it, infers what the options leave open, and runs the checkers. */
import { deadlineBudget, shareOf } from '../../checkers/budget.ts';
import type { Budget } from '../../checkers/checker.ts';
import { guaranteeNamed } from '../../contract/guaranteeNamed.ts';
import { evaluateAlternatives } from './ambiguity/alternatives.ts';
import type { CheckedFile } from './evaluate.ts';
import { exportEdn } from './exportEdn.ts';
import { readCheckInput } from './input.ts';
import { defaultBudgetSeconds, type CheckFileOptions, type InputOptions } from './options.ts';

/**
 * Checks a history file or a run folder, synchronously. Throws UsageError if the options are invalid or the file is
 * missing, malformed or ambiguous, and the signal's reason once it is aborted.
 */
export function checkFile(path: string, options: CheckFileOptions = {}): CheckedFile {
  const { budget = defaultBudgetSeconds, signal, onProgress } = options;
  signal?.throwIfAborted();
  const resolved = resolve(options);
  const input = readCheckInput(path, resolved, (bytes) => {
    onProgress?.({ phase: 'reading', bytes });
    signal?.throwIfAborted();
  });
  if (options.exportEdn !== undefined) exportEdn(input.history, path, options.exportEdn);
  const startBudget = (operations: number): Budget =>
    observed(
      deadlineBudget(() => performance.now(), 1000 * budget),
      () => {
        onProgress?.({ phase: 'checking', operations });
        return signal?.aborted !== true;
      },
    );
  const checked = evaluateAlternatives(input, { ...resolved, startBudget });
  signal?.throwIfAborted();
  return checked;
}

function resolve({ guarantee, format = 'auto', ...rest }: CheckFileOptions): InputOptions {
  const { nilRead, failedCas, ownWrites } = rest;
  return {
    ...rest,
    format,
    reading: {
      ...(nilRead && { nilRead }),
      ...(failedCas && { failedCas }),
      ...(ownWrites && { ownWrites }),
    },
    ...(guarantee !== undefined && { guarantee: guaranteeNamed(guarantee, 'strongest') }),
  };
}

/**
 * A budget that calls `proceed` whenever it, or a share of it, is spent, and runs out when that returns false. Throwing
 * would not stop the check, because an exception in a checker becomes an unknown verdict.
 */
function observed(budget: Budget, proceed: () => boolean): Budget {
  return {
    spend: (nodes) => proceed() && budget.spend(nodes),
    share: (part) => observed(shareOf(budget, part), proceed),
  };
}
