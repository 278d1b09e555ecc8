/** The results for a history alone, without what the judge adds from the rest of a run's record. */
import type { Results } from '../../../harness/contract/results.ts';
import { judgeHistory, type CheckRunInput } from '../../../harness/results/checkRun.ts';

export function checkRun(input: CheckRunInput): Results {
  return judgeHistory(input).results;
}
