/** Each kind of gap at its boundaries, with all its fields: grade pages and translations are built from them. */
import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { causeOf, oneLine } from '../../../../harness/results/evidence/errors.ts';
import { faultGap } from '../../../../harness/results/evidence/faults.ts';
import { finalGap } from '../../../../harness/results/evidence/finals.ts';
import { restartGap } from '../../../../harness/results/evidence/restarts.ts';
import { silenceGap, silenceWarnings } from '../../../../harness/results/evidence/silentNodes.ts';
import { kindGap, roleGap } from '../../../../harness/results/evidence/successes.ts';
import { writeGap } from '../../../../harness/results/evidence/writes.ts';
import { specs } from '../../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { english } from '../../../english.ts';
import { call, event, fault, heal, read, times, write, type Step } from './runs.ts';
import { columns, failing, recorded, table, unfinished, without } from './scenes.ts';

const wait = (ms: number): Step => times(ms / 100, event('tick'));
const exit = (node: string): Step => event('node-exited', { node, why: `${node} crashed` });
const unrecovered = (...nodes: string[]): Step => event('no-answer', { nodes });

describe('the cause that a gap quotes', () => {
  const failure = (error: string, node = 'n1') => write(1, { error, node });
  table(
    (steps) => causeOf(columns(steps), [...steps.keys()]),
    [
      [
        'is the most common error',
        { nodes: ['n2', 'n3'], error: 'b' },
        failure('a'),
        failure('b', 'n3'),
        failure('b', 'n2'),
        failure('c'),
      ],
      [
        'is a redirect only if there is nothing else',
        { nodes: ['n1'], error: '421' },
        write(1),
        failure('421'),
      ],
      [
        'is not a more common rejection in the body',
        { nodes: ['n1'], error: '500' },
        failure('200 rejected with {}'),
        failure('200 rejected with {}'),
        failure('500'),
      ],
      ['has no nodes if none was recorded', { error: 'a' }, without('node', failure('a'))],
      ['is empty without an error', {}, write(1)],
    ],
  );

  it('fits on a line', () => {
    assert.equal(oneLine('client error:  no\n  table '), 'no table');
    assert.equal(oneLine('x'.repeat(200)), 'x'.repeat(200));
    assert.equal(oneLine('x'.repeat(201)), `${'x'.repeat(200)}…`);
  });
});

describe('the gap in faults', () => {
  const skipped = (why: string) => event('unavailable-kill', { why });
  const gap = { code: 'no-fault', faults: ['kill', 'pause'] };
  const error = 'kill: a; kill: b; kill: c';
  table(
    (steps) => faultGap(recorded(steps)[1], gap.faults),
    [
      [
        'names the faults',
        {
          ...gap,
          text: 'no fault was injected: the run ended before any kill or pause fault was due. Try a longer --time-limit',
        },
      ],
      [
        'gives three distinct reasons',
        {
          ...gap,
          error,
          text: `none of the scheduled faults could be injected (${error}). Try other --faults`,
        },
        ...['a', 'a', 'b', 'c', 'd'].map(skipped),
      ],
    ],
  );
});

describe('the gap in successes', () => {
  const lost = write(1, failing);
  const open = unfinished(write(1));
  table(
    (steps) => kindGap(columns(steps)),
    [
      [
        'is found in an empty history',
        { code: 'no-success', text: 'nothing to check: the history has no operations' },
      ],
      [
        'counts the outcomes',
        {
          code: 'no-success',
          operations: ['read', 'write'],
          text: 'too little to check: no read (0 failed, 1 unknown) or write (1 failed, 0 unknown) ever succeeded',
        },
        unfinished(read(1)),
        without('error', lost),
      ],
    ],
  );

  const lacking = (steps: Step[], holdsIfAllFailed = false) =>
    roleGap(columns(steps), { observers: ['peek'], holdsIfAllFailed })?.operations;
  table(lacking, [
    ['needs only one read and one write', undefined, lost, write(2), read(2), read(null, failing)],
    ['takes a read of data as proof of an open write', undefined, lost, open, read(null), read(1)],
    ['takes no empty value as proof', ['write'], open, ...[null, 0, '', [], {}].map((value) => read(value))],
    ['takes no failed read as proof', ['write'], open, read(null), call('read', 1, failing)],
    ['takes nothing as proof of a failed write', ['write'], lost, read(1)],
    [
      'takes no bookkeeping for a write',
      ['write'],
      lost,
      ...['commit', 'committed', 'release', 'grant', 'revoke'].map((f) => call(f, 1)),
    ],
    [
      'takes nothing that shows data for a write',
      ['write'],
      lost,
      ...['peek', 'read', 'get', 'dequeue', 'pop'].map((f) => call(f, 1)),
    ],
  ]);

  it('is waived on request if every operation failed', () => {
    assert.deepEqual(
      [lacking([lost], true), lacking([lost]), lacking([lost, read(null)], true)],
      [undefined, ['write'], ['write']],
    );
  });

  describe('of transactions', () => {
    const put = ['w', 'x', 1];
    const got = (value: Json) => ['r', 'x', value];
    const reads = (...values: Json[]) =>
      call(
        'txn',
        values.map(() => got(null)),
        { result: values.map(got) },
      );
    const openWrite = unfinished(call('txn', [put]));
    const aborted = (...micros: Json[]) => call('txn', micros, failing);
    table(lacking, [
      ['needs no write if none was tried', undefined, reads(null)],
      ['needs a read if one was tried', ['read'], call('txn', [put]), aborted(got(null))],
      ['waits for a late success', undefined, aborted(put), reads(null), call('txn', [put])],
      [
        'takes a read of data as proof of an open write',
        undefined,
        openWrite,
        aborted(put),
        reads(null, 1),
        reads(null),
      ],
      ['takes no empty value as proof', ['write'], openWrite, reads(null, [])],
      ['takes no aborted read as proof', ['write'], openWrite, reads(null), aborted(got(1))],
      ['takes no open read for an open write', ['write'], aborted(put), unfinished(reads(null)), reads(1)],
      [
        'ignores other operations and values',
        ['write'],
        aborted(put),
        write([put]),
        call('txn', 1),
        call('txn', ['w']),
      ],
    ]);

    it('quotes their error', () => {
      const text = 'too little to check: no transaction that writes ever succeeded; error at n1: 500';
      assert.deepEqual(english(kindGap(columns([aborted(put), reads(null)]))), {
        code: 'no-success',
        text,
        operations: ['write'],
        nodes: ['n1'],
        error: '500',
      });
    });
  });
});

describe('the gap in final reads', () => {
  const register = specs.find(({ name }) => name === 'register')!;
  const unreadable = (spec?: SequentialSpec) => (steps: Step[]) => {
    const gap = finalGap(...recorded(steps), spec);
    return gap && (gap.keys ?? 'all');
  };
  const miss = read(null, failing);
  const timeout = (node: string) => read(null, { node, error: 'timeout' });
  const other = read(null, { key: 'y' });
  table(unreadable(register), [
    ['needs one failure if nothing could be read', 'all', write(1), heal, miss],
    ['needs three failures of one key among others', ['x'], write(1), heal, other, times(3, miss)],
    ['tolerates two, and an open read', undefined, write(1), heal, other, miss, miss, unfinished(miss)],
    ['is closed by one success', undefined, write(1), heal, times(3, miss), read(1)],
    ['is not closed by a read before healing', 'all', write(1), read(1), heal, miss],
    ['is not closed by another kind of operation', 'all', write(1), heal, miss, write(2)],
    ['ignores a node that is down', undefined, write(1), heal, other, times(3, timeout('n2'))],
    [
      'counts a node that serves other keys',
      ['x'],
      write(1),
      heal,
      other,
      times(2, timeout('n2')),
      timeout('n1'),
    ],
    [
      'counts a node that returns errors',
      ['x'],
      write(1),
      heal,
      other,
      times(3, read(null, { ...failing, node: 'n2' })),
    ],
    ['ignores a key whose write failed', undefined, write(1, failing), heal, miss],
    ['ignores a deleted key', undefined, write(1), call('delete', null), heal, miss],
    [
      'starts after the last write if nothing was healed',
      'all',
      read(null),
      write(1),
      times(3, timeout('n1')),
    ],
    ['then tolerates two failures', undefined, write(1), miss, miss],
  ]);

  describe('without a spec', () => {
    const txn = (target: string, more = {}) => without('key', call('txn', target, more));
    table(unreadable(), [
      ['takes any other success for a write', 'all', write(1, failing), call('delete', null), heal, miss],
      ['takes no read or failure for one', undefined, write(1, failing), read(null), heal, miss],
      ['ignores other keys', undefined, write(1, { key: 'y' }), heal, miss],
    ]);

    it('tells transactions apart by their argument', () => {
      const gap = finalGap(...recorded([txn('a'), heal, txn('a'), times(3, txn('b', failing))]), undefined);
      const text =
        'every final txn of some keys failed, so acknowledged writes may be lost; error at n1: 500';
      assert.deepEqual(english(gap), {
        code: 'no-final',
        text,
        operations: ['txn'],
        nodes: ['n1'],
        error: '500',
      });
    });
  });

  describe("with a user's spec for all keys together", () => {
    table(unreadable({ ...register, byKey: false, observers: ['read', 'peek'] }), [
      ['counts any update of any key', 'all', call('delete', null, { key: 'y' }), heal, miss],
      ['counts no observer', undefined, call('peek', null), heal, miss],
    ]);
  });
});

describe('the gap in writes after the faults', () => {
  const text = 'no write succeeded after the faults were healed';
  const bare = { code: 'no-write', text, faults: ['kill'] };
  const gap = { ...bare, text: `${text}; error at n1: 500`, nodes: ['n1'], error: '500' };
  const lost = write(1, failing);
  const killed = fault('kill');
  const retried = (value: Json) => event('recovery-write', value);
  table(
    (steps) => writeGap(...recorded(steps), []),
    [
      ['quotes the last retry', gap, killed, retried({ ok: false, node: 'n1', error: '500' })],
      [
        'may have no node',
        { ...bare, text: `${text}; error: a`, error: 'a' },
        killed,
        retried({ ok: false, error: 'a' }),
      ],
      ['may have no cause', bare, killed, retried({ ok: false })],
      ['is closed by a retry', undefined, killed, wait(5000), lost, retried({ ok: true })],
      ['needs a fault that started', undefined, killed.slice(1), retried({ ok: false })],
      ['needs a fault that ended', undefined, killed.slice(0, 1), retried({ ok: false })],
      [
        'needs five seconds of failures without retries',
        gap,
        write(1),
        killed,
        lost,
        lost,
        read(1),
        wait(4300),
        lost,
      ],
      ['tolerates less', undefined, write(1), killed, wait(4800), lost],
      ['is closed by one success', undefined, killed, write(1), wait(5000), lost],
      ['ignores final operations', gap, killed, wait(5000), lost, heal, write(1)],
      ['needs a write that was tried', undefined, killed, wait(6000), read(null)],
    ],
  );
});

describe('the gap in restarts', () => {
  const gap = {
    code: 'no-restart',
    text: 'n1 could not restart: n1 crashed',
    nodes: ['n1'],
    error: 'n1 crashed',
  };
  const hang = { ending: { kind: 'overdue' }, output: 'Workers: 2' };
  const released = (node: string) => event('node-released', { node });
  table(
    (steps) => restartGap(...recorded(steps)),
    [
      ['follows an exit within five seconds', gap, heal, fault('kill'), wait(4800), exit('n1')],
      ['follows no later exit', undefined, fault('kill'), wait(4900), exit('n1')],
      [
        'follows a failed start, however it is worded',
        { ...gap, text: 'n1 could not restart: no', error: 'no' },
        fault('kill', { problems: ['no'], notStarted: ['n1'] }),
        unrecovered('n1'),
      ],
      [
        'quotes no routine line of a node that hangs',
        { ...gap, text: 'n1 could not restart: no', error: 'no', failure: hang },
        fault('kill', { problems: ['no'], notStarted: ['n1'], failures: { n1: hang } }),
        unrecovered('n1'),
      ],
      [
        'follows no other failed action',
        undefined,
        fault('kill', { problems: ['start: n1'], notStarted: [] }),
        unrecovered('n1'),
      ],
      ['follows a slow restart', gap, event('node-ready', { node: 'n1' }), exit('n1')],
      ['follows a power loss', gap, fault('disk'), exit('n1')],
      ['follows no pause', undefined, fault('pause'), exit('n1')],
      ['follows no kill that is still active', undefined, fault('kill').slice(0, 1), exit('n1')],
      ['follows a start by healing', gap, event('heal', { started: ['n1'] }), exit('n1'), exit('n2')],
      ["follows a start by a user's fault", gap, released('n1'), exit('n1'), exit('n2')],
      ['concerns only the restarted node', undefined, fault('kill'), exit('n2'), unrecovered('n1')],
      [
        'concerns only the last restart',
        undefined,
        fault('kill'),
        exit('n1'),
        released('n1'),
        unrecovered('n1'),
      ],
      [
        'quotes the error of each node',
        {
          ...gap,
          text: 'n1 could not restart: n1 crashed; n2 could not restart: n2 crashed',
          nodes: ['n1', 'n2'],
        },
        event('stop-restart-all'),
        exit('n1'),
        exit('n2'),
      ],
      [
        'names the nodes with the same error together',
        { ...gap, text: 'n1 and n2 could not restart: no', error: 'no', nodes: ['n1', 'n2'] },
        event('heal', { started: ['n1', 'n2'] }),
        event('node-exited', { node: 'n1', why: 'no' }),
        event('node-exited', { node: 'n2', why: 'no' }),
      ],
    ],
  );
});

describe('the gap in responses', () => {
  const miss = (node = 'n2') => read(null, { node, error: 'timeout' });
  const misses = times(3, miss());
  const gap = { code: 'no-response', text: 'n2 never responded: timeout', nodes: ['n2'], error: 'timeout' };
  const movedAfter = (ms: number) =>
    read(null, { node: 'n2', movedTo: 'n1' }).toSpliced(1, 0, ...wait(ms - 100));
  table(
    (steps) => silenceGap(...recorded(steps)),
    [
      ['needs three misses outside faults', gap, miss(), fault('pause'), miss(), miss()],
      [
        'ignores those during one of several faults',
        undefined,
        miss(),
        miss(),
        fault('pause', {}, miss()),
        event('start-kill', { entry: 1 }),
        miss(),
      ],
      [
        'lists nodes by number',
        { ...gap, text: 'n2 and n10 never responded: timeout', nodes: ['n2', 'n10'] },
        times(3, miss('n10')),
        misses,
      ],
      [
        'counts open requests',
        { code: 'no-response', text: 'n2 never responded', nodes: ['n2'] },
        ...[1, 2, 3].map((process) => unfinished(miss(), process)),
      ],
      [
        'ignores an open request that a fault overtook',
        undefined,
        miss(),
        miss(),
        unfinished(miss()),
        fault('pause'),
      ],
      ["quotes only the node's own exit", gap, exit('n1'), event('node-stopped', { node: 'n2' }), misses],
      ['is closed by a quick redirect', undefined, misses, movedAfter(300)],
      ['is not closed by a retry elsewhere', gap, misses, movedAfter(400)],
      ['counts no retry elsewhere as a miss', undefined, times(3, movedAfter(400))],
      ['needs one miss if the node never recovered', gap, miss(), unrecovered('n2'), wait(100)],
      ['ignores a node that may have been added', undefined, fault('membership'), misses],
      ['counts a node that was there before', gap, misses, fault('membership')],
      ['ignores operations without a node', undefined, without('node', misses)],
    ],
  );

  describe('is only a warning', () => {
    const answer = read(null, { node: 'n2' });
    const stopped = ['n2 stopped responding, and did not recover'];
    table(
      (steps) => english(silenceWarnings(columns(steps))),
      [
        ['after few requests', ['n2 never responded, but it got only a few requests'], miss()],
        ['but not after many', [], misses],
        ['nor after requests during a fault', [], fault('pause', {}, miss())],
        [
          'if the node responded at first',
          stopped,
          answer,
          miss(),
          fault('pause'),
          miss(),
          miss(),
          unfinished(answer),
        ],
        ['even with an error', stopped, read(null, { ...failing, node: 'n2' }), misses],
        [
          'whatever other nodes did',
          stopped,
          answer,
          misses,
          exit('n1'),
          unrecovered('n1'),
          event('node-released', { node: 'n2' }),
        ],
        ['unless it recovered', [], answer, misses, answer, miss(), miss()],
        [
          'unless a fault explains it',
          [],
          answer,
          fault('pause', {}, misses),
          event('start-kill', { entry: 1 }),
        ],
        ['unless it exited', [], answer, misses, heal, exit('n2')],
        ['unless recovery reported it', [], answer, misses, unrecovered('n2')],
        ['unless it may have been removed', [], answer, fault('membership'), misses],
        ['unless its name is unknown', [], without('node', [...answer, ...misses])],
      ],
    );
  });
});
