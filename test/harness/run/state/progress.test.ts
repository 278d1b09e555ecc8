import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { message } from '../../../../harness/contract/messages/index.ts';
import type { RaftState } from '../../../../harness/contract/trace.ts';
import { Progress } from '../../../../harness/run/state/progress.ts';

/** A sample, or an event of a client. */
type Step = RaftState | Pick<Op, 'type' | 'f'>;

const call = (f: string, type: Op['type'] = 'ok'): readonly [Step, Step] => [
  { type: 'invoke', f },
  { type, f },
];
const [invoked, acknowledged] = call('write');
const leads = (commit: number): Step => ({ role: 'leader', commit });
const between = (steps: readonly Step[]): readonly Step[] => [leads(0), leads(1), ...steps, leads(1)];

describe('a commit index', () => {
  const rows: Readonly<Record<string, readonly [isStuck: boolean, steps: readonly Step[]]>> = {
    'ignores a write': [true, between(call('write'))],
    'ignores an append': [true, between(call('append'))],
    'ignores a cas': [true, between(call('cas'))],
    'ignores a read': [false, between(call('read'))],
    'ignores a write that failed': [false, between(call('write', 'fail'))],
    'ignores only half of the writes': [false, [...call('write'), ...between(call('write'))]],
    'rose before the write was acknowledged': [false, [leads(0), invoked, leads(1), acknowledged, leads(1)]],
    'is shown only by a follower after the write': [
      false,
      [leads(1), ...call('write'), { role: 'follower', commit: 1 }],
    ],
    'ignores a write in a program without roles': [
      true,
      [{ commit: 0 }, { commit: 1 }, ...call('write'), { commit: 1 }],
    ],
    'is missing from one sample after a write': [true, between([...call('write'), { role: 'leader' }])],
    'is never shown': [false, [{ term: 1 }, ...call('write'), { term: 2 }]],
  };
  for (const [name, [isStuck, steps]] of Object.entries(rows))
    it(`${isStuck ? 'is' : 'is not'} stuck if it ${name}`, () => {
      const progress = new Progress();
      for (const [at, step] of steps.entries())
        if ('f' in step) progress.onOperation({ ...step, index: at, timeNs: at, process: 0, value: 1 }, at);
        else progress.onSample(nodeId(1), step, at);
      assert.deepEqual(progress.whyNoEvidence(), isStuck ? message('commit-stuck') : undefined);
    });
});
