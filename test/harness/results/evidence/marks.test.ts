import type { Results } from '../../../../harness/contract/results.ts';
import { markGaps } from '../../../../harness/results/evidence/marks.ts';
import { assertSame } from './scenes.ts';

describe('the evidence for points', () => {
  const few = { code: 'no-success', owner: 'program', text: 'too few operations succeeded (19)' };
  const unread = { code: 'no-success', owner: 'program', text: 'no read returned a written value' };
  const noEffect = { code: 'no-fault', owner: 'setup', text: 'none of the injected faults took effect' };
  const idle = { kill: { injected: 1, effective: false } };
  const rows = [
    [
      'is complete with twenty successes and one effective fault',
      20,
      { ...idle, pause: { injected: 1, effective: true } },
      {},
      [],
    ],
    ["lists the program's gaps first", 19, idle, { sawWritten: false }, [few, unread, noEffect]],
    ['may have fewer successes in a directed test', 1, {}, { isRandom: false }, []],
    ['needs no written value without reads', 20, {}, { sawWritten: null }, []],
    ['needs no effect in a test without faults', 20, idle, { hasFaults: false }, []],
    ['needs no effect of a fault that was never injected', 20, { kill: { injected: 0 } }, {}, []],
  ] as const;
  for (const [title, ok, faults, more, expected] of rows)
    it(title, () => {
      const results = { served: ok, faults } as unknown as Results;
      assertSame(markGaps(results, { isRandom: true, hasFaults: true, sawWritten: true, ...more }), expected);
    });
});
