/** Checks one recorded history: reads it, infers what the options leave open, and runs the checkers. */
import { deadlineBudget, shareOf } from '../../checkers/budget.ts';
import type { Budget } from '../../checkers/checker.ts';
import { guaranteeNamed } from '../../contract/guaranteeNamed.ts';
import type { CheckedFile } from './evaluate.ts';
import { exportEdn } from './exportEdn.ts';
import { overridden, validMapping } from '../../history/tables/mapping.ts';
import { decide } from './ambiguity/decide.ts';
import { checkInputOf } from './input.ts';
import { defaultBudgetSeconds, type CheckFileOptions, type InputOptions } from './options.ts';
import { readRecording, sourceAt } from './recording.ts';

/**
 * Checks a history file or a run folder, synchronously. Throws UsageError if the options are invalid or the file is
 * missing or malformed, and the signal's reason once it is aborted.
 */
export function checkFile(path: string, options: CheckFileOptions = {}): CheckedFile {
  const { budget = defaultBudgetSeconds, format = 'auto', signal, onProgress } = options;
  signal?.throwIfAborted();
  const resolved = resolve(options);
  const source = sourceAt(path, format, (bytes) => {
    onProgress?.({ phase: 'reading', bytes });
    signal?.throwIfAborted();
  });
  const input = checkInputOf(readRecording(source, resolved), resolved);
  if (options.exportEdn !== undefined) exportEdn(input.history, path, options.exportEdn);
  const startBudget = (operations: number): Budget =>
    observed(
      deadlineBudget(() => performance.now(), 1000 * budget),
      () => {
        onProgress?.({ phase: 'checking', operations });
        return signal?.aborted !== true;
      },
    );
  const checked = decide(input, { ...options, startBudget });
  signal?.throwIfAborted();
  return checked;
}

function resolve(options: CheckFileOptions): InputOptions {
  const { guarantee, sort, mapping, columns, spec, initial, nilRead, failedCas, ownWrites } = options;
  return {
    ...(sort && { sort }),
    ...(options.ownChecks && { ownChecks: options.ownChecks }),
    mapping: overridden(mapping === undefined ? {} : validMapping(mapping), {
      ...(columns && { columns }),
      ...(spec !== undefined && { spec }),
      ...(initial !== undefined && { initial }),
    }),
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
