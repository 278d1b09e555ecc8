/** Nodes are sent unique values and must return them unchanged. */
import { echoes } from '../harness/checkers/objects/index.ts';
import { exhausted, fromState } from '../harness/generator/index.ts';
import type { Workload } from '../harness/generator/workload.ts';
import { echo as echoSpec } from '../harness/specs/echo.ts';

export const echo: Workload = {
  name: 'echo',
  meaning: 'nodes must echo the values that they are sent',
  needs: [['echo']],
  spec: echoSpec.name,
  generator: () =>
    fromState(1, {
      next: (number) => ({ op: { f: 'echo', value: `please echo ${number}` }, state: number + 1 }),
    }),
  finalGenerator: () => exhausted,
  action: ({ value }) => ({ kind: 'echo', value }),
  completed: (_invocation, result) => result,
  checker: () => null,
  always: [echoes()],
};
