/** Which nodes owe a read, and what their gaps say. reads.test.ts has the verdicts that follow. */
import { message } from '../../../../harness/contract/messages/index.ts';
import { replicaGap, usableReads } from '../../../../harness/results/evidence/reads.ts';
import { heal, read, times, write } from './runs.ts';
import { sceneOf, table, unfinished, without } from './scenes.ts';

const failed = (node: string, error = '500') => read(null, { node, error });

describe('the usable reads of each node', () => {
  const n1 = { subject: 'n1', seen: 1, due: 1 };
  const n2 = { subject: 'n2', seen: 0, due: 0 };
  const text = message('no-usable-read', { node: 'n2', cause: '; error at n2: 200' });
  const otherwise = { code: 'no-read', text, nodes: ['n2'], error: '200' };
  table(
    (steps) => usableReads(sceneOf(steps)),
    [
      ['are not due if no read succeeded anywhere', [], write(1), failed('n2', '200')],
      ['are due for each success status', [{ ...n1, due: 2 }], read(1), failed('n1', '200'), write(1)],
      ['are not due for a rejected or open read', [n1, n2], read(1), failed('n2'), unfinished(failed('n2'))],
      ['are not due for a rejection in the body', [n1, n2], read(1), failed('n2', '200 rejected with {}')],
      [
        'quote only the discarded ones',
        [n1, { ...n2, due: 1, otherwise }],
        read(1),
        times(2, failed('n2')),
        failed('n2', '200'),
      ],
      ['leave out those without a node', [n1], read(1), without('node', read(1))],
    ],
  );
});

describe('the gap in reads of replicas', () => {
  const text = message('replicas-unread', { nodes: 'n2 or n3', cause: '; error at n3: 500' });
  const gap = { code: 'no-read', owner: 'setup', text, nodes: ['n2', 'n3'], error: '500' };
  const healed = [write(1), heal];
  const finals = [read(1), times(2, failed('n3')), failed('n2', '503')];
  table(
    (steps) => replicaGap(sceneOf(steps)),
    [
      ['names every unread node', gap, ...healed, ...finals],
      [
        "is the program's if one of them used to serve reads",
        { ...gap, owner: 'program' },
        read(null, { node: 'n2' }),
        ...healed,
        ...finals,
      ],
      ['needs a replica that was read', undefined, ...healed, failed('n2')],
      ['ignores an open read', undefined, ...healed, read(1), unfinished(failed('n2'))],
    ],
  );
  table(
    (steps) => replicaGap(sceneOf(steps, { spec: undefined })),
    [['needs a spec', undefined, ...healed, ...finals]],
  );
});
