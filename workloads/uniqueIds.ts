/** Nodes generate ids, which must all be distinct. */
import { uniqueIds as areUnique } from '../harness/checkers/objects/index.ts';
import { exhausted, repeat } from '../harness/generator/index.ts';
import type { Workload } from '../harness/generator/workload.ts';
import { uniqueIds as uniqueIdsSpec } from '../harness/specs/uniqueIds.ts';

export const uniqueIds: Workload = {
  name: 'unique-ids',
  meaning: 'every node generates ids, which must be globally unique',
  needs: [['generate']],
  spec: uniqueIdsSpec.name,
  generator: () => repeat({ f: 'generate', value: null }),
  finalGenerator: () => exhausted,
  action: () => ({ kind: 'generate' }),
  completed: (_invocation, result) => result,
  checker: () => null,
  always: [areUnique()],
};
