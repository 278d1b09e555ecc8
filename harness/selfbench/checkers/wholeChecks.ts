/** The cases that do all the work of the `check` command on an EDN file, to compare the costs of its outputs. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { checkFile } from '../../check/checkFile.ts';
import { exportEdn } from '../../check/exportEdn.ts';
import { reportWriter } from '../../check/writeReport.ts';
import type { BenchCase, CasePaths } from './benchCase.ts';
import { withStaleList } from './corruptRead.ts';
import { listAppendHistory } from './listAppendHistory.ts';
import type { Variant } from './timeouts.ts';

interface Load {
  readonly transactions: number;
  readonly isStale: boolean;
  readonly output: 'brief' | 'plain' | 'report';
}

/** In seconds. Long enough that no explanation is cut short. */
const budget = 600;

/** The set-up and the work of a case that checks list-append transactions. */
export function wholeCheck(
  variant: Variant,
  { transactions, isStale, output }: Load,
): Pick<BenchCase, 'makeFiles' | 'prepare'> {
  const fileIn = ({ folder }: CasePaths): string =>
    join(folder, `${isStale ? 'stale' : 'valid'}-${transactions}-${variant.name}.edn`);
  const run = (file: string): string => {
    const checked = checkFile(file, { budget, brief: output === 'brief', measure: output !== 'brief' });
    if (output === 'report') reportWriter(`${file}.html`, 'ordeal check')(checked);
    const { valid } = checked.row;
    if (valid !== false) return valid === true ? 'valid' : 'unknown';
    // Explanations are computed when they are read.
    const isUnexplained =
      output !== 'brief' && !checked.row.anomalies.every(({ explanation }) => explanation);
    return isUnexplained ? 'invalid, but unexplained' : 'invalid';
  };
  return {
    makeFiles: (place) => {
      if (existsSync(fileIn(place))) return;
      const history = listAppendHistory({ transactions, clients: 10, seed: 1 });
      exportEdn(variant(isStale ? withStaleList(history) : history), [], fileIn(place));
    },
    prepare: (place) => ({
      operations: transactions,
      expected: isStale ? 'invalid' : 'valid',
      run: () => run(fileIn(place)),
    }),
  };
}
