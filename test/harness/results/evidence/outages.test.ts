/** Nodes that crash, restart slowly or only throw, and writes that stop by themselves. */
import { message } from '../../../../harness/contract/messages/index.ts';
import { restartGap } from '../../../../harness/results/evidence/restarts.ts';
import { hangGap, silenceGap, silenceWarnings } from '../../../../harness/results/evidence/silentNodes.ts';
import { writeGap } from '../../../../harness/results/evidence/writes.ts';
import { described } from '../../run/described.ts';
import { event, fault, read, times, write, type Step } from './runs.ts';
import { columns, config, recorded, sceneOf, table, unfinished, without } from './scenes.ts';

const miss = read(null, { error: 'timeout' });
const misses = times(3, miss);
const silent = (steps: Step[]) => silenceGap(...recorded(steps))?.nodes;
const failure = { ending: { kind: 'exit', code: 1 }, output: 'bad checksum' };
const exit = event('node-exited', { node: 'n1', failures: { n1: failure } });

describe('a slow restart', () => {
  const ready = event('node-ready', { node: 'n1' });
  const other = (node: string) =>
    ['start-kill', 'stop-kill'].flatMap((f) => event(f, { entry: 1, nodes: [node] }));
  table(silent, [
    ['excuses requests until it has succeeded', undefined, fault('kill'), misses, ready],
    [
      'excuses requests until it has failed',
      undefined,
      fault('kill'),
      misses,
      event('node-not-ready', { node: 'n1' }),
    ],
    ['excuses no later ones', ['n1'], fault('kill'), ready, misses],
    [
      'may follow a crash of all nodes',
      undefined,
      event('start-restart-all'),
      event('stop-restart-all'),
      misses,
      ready,
    ],
    ["does not belong to another node's crash", ['n1'], other('n2'), misses, ready],
    ['does not belong to a later crash', undefined, fault('kill'), misses, ready, other('n1')],
    ['is not inferred from other events', ['n1'], fault('kill'), misses, exit],
  ]);
});

describe('the way in which a process ended', () => {
  table(
    (steps) => [silenceGap, restartGap].map((gapOf) => gapOf(...recorded(steps))?.failure),
    [
      ['is kept in the gaps of its node', [failure, failure], fault('kill'), exit, misses],
      [
        'is kept after a restart that was given up',
        [undefined, failure],
        event('node-not-ready', { node: 'n1' }),
        exit,
      ],
    ],
  );
});

describe('a node that exits after a restart in a test function', () => {
  const ended = (outcome: string) => event('test-ended', { outcome, node: 'n1' });
  table(
    (steps) => restartGap(...recorded([fault('kill'), exit, ...steps]))?.nodes,
    [
      ['leaves a gap if that ended the function', ['n1'], ended('not-restarted')],
      ['is otherwise left to its assertions', undefined, ended('passed')],
    ],
  );
});

describe('operations that throw', () => {
  const thrown = times(3, read(null, { error: 'client error: oops' }));
  const fell = message('fell-silent', { node: 'n1' });
  table(silent, [
    ['are not blamed on a node if all did', undefined, thrown],
    ['are if another timed out', ['n1'], thrown, miss],
  ]);
  table(
    (steps) => silenceWarnings(columns(steps)),
    [
      [
        'get advice if their node fell silent',
        [fell, message('exception-is-no-response', { node: 'n1' })],
        read(1),
        thrown,
      ],
      ['get none if it also timed out', [fell], read(1), thrown, miss],
    ],
  );
});

describe('nodes that hang in a run without writes', () => {
  const hung = [read(1), misses];
  const atSecond = [read(1, { node: 'n2' }), times(3, read(null, { node: 'n2', error: 'timeout' }))];
  const gap = (...nodes: string[]) => ({ code: 'no-response', text: message('all-fell-silent'), nodes });
  table(
    (steps) => hangGap(sceneOf(steps)),
    [
      ['leave a gap if all did', gap('n1', 'n2'), ...hung, ...atSecond],
      ['leave one although a request is still open', gap('n1'), ...hung, unfinished(miss)],
      ['leave one although a request names no node', gap('n1'), ...hung, without('node', miss)],
      ['leave none if another node still responds', undefined, ...hung, read(1, { node: 'n2' })],
      ['leave none if they recover', undefined, ...hung, read(1)],
      ['are not inferred from requests that name no node', undefined, without('node', misses)],
      ['are left to the final reads once there is a write', undefined, write(1), ...hung],
    ],
  );
  table(
    (steps) => hangGap(sceneOf(steps, { run: described({ config: { ...config, test: 'failover' } }) })),
    [["are left to a directed test's own steps", undefined, ...hung]],
  );
});

describe('writes that stopped without a fault', () => {
  const retried = (ok: boolean) =>
    event('recovery-write', { ok, hadStopped: true, node: 'n1', error: '500' });
  const text = message('writes-stopped', { cause: '; error at n1: 500' });
  table(
    (steps) => writeGap(...recorded(steps), []),
    [
      ['leave a gap', { code: 'no-write', text, nodes: ['n1'], error: '500' }, retried(false)],
      ['leave none if a retry succeeded', undefined, retried(true)],
      ['leave none if the test waived recovery', undefined, event('recovery-waived'), retried(false)],
    ],
  );
});
