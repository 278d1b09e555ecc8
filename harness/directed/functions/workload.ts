/** What a plan has in place of a workload and a claim if a test function drives its run. */
import { assertions } from '../../checkers/assertions.ts';
import type { Claim } from '../../contract/claim.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { Workload } from '../../generator/workload.ts';

export const functionClaim: Claim = { guarantees: [], because: "only the test's own assertions are checked" };

export const functionWorkload: Workload = {
  name: 'function',
  meaning: "the requests of a user's test function",
  isTestFunction: true,
  needs: [[]],
  spec: '',
  always: [assertions],
  checker: () => null,
  generator: noOperations,
  finalGenerator: noOperations,
  action: noOperations,
  completed: noOperations,
};

function noOperations(): never {
  throw new HarnessError('a test function sends its requests itself');
}
