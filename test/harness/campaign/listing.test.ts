import assert from 'node:assert/strict';
import type { ListedRun } from '../../../harness/campaign/listing/events.ts';
import { listingOf } from '../../../harness/campaign/listing/listing.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { violationsOf } from '../../../harness/campaign/violation.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import type { MessageRecord } from '../../../harness/contract/messageRecord.ts';
import { traceEntriesMax, type NodeLog, type NodeState } from '../../../harness/contract/trace.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { labelOf } from '../../../reports/messages/contents.ts';

/** Without the heading, the padding, and the decimals of whole seconds. */
function listed(parts: Partial<ListedRun>, bytesMax = Infinity): string[] {
  const run = { history: [], failure: null, messages: [], logs: [], states: [], ...parts };
  const lines = listingOf(run, bytesMax).replaceAll('.000000', '').split('\n').slice(1, -1);
  return lines.map((line) => line.trim().replaceAll(/ +/g, ' '));
}

function sent(second: number, type: string, others: Partial<MessageRecord> = {}): MessageRecord {
  const timeNs = second * 1e9;
  return { timeNs, sentNs: timeNs, from: 'n1', to: 'n2', fate: 'arrived', message: { type }, ...others };
}

function printed(second: number, text: string): NodeLog {
  return { timeNs: second * 1e9, node: 'n1', stream: 'stderr', text };
}

function leading(second: number, term: number, summary: string): NodeState {
  return { timeNs: second * 1e9, node: 'n1', state: null, summary, raft: { role: 'leader', term } };
}

describe('the listing of a simulated run', () => {
  it('cuts long base64 short, but no other text', () => {
    const body = { data: 'QUJD'.repeat(20), text: 'a b'.repeat(30) };
    assert.deepEqual(listed({ messages: [sent(1, 'put', { message: { type: 'put', body } })] }), [
      `1 message n1>n2 [sent 1] put {"data":"QUJDQUJD…","text":"${body.text}"}`,
    ]);
  });

  it('cuts it as a diagram does', () => {
    const content = { type: 'put', data: 'QUJD'.repeat(20), term: 2 };
    assert.equal(labelOf({ content }, undefined), 'put data: "QUJDQUJD…", term: 2');
  });

  it('has a line for a violation, where its last operation ends', () => {
    const read = { process: 0, f: 'read', value: null, node: nodeId(2) };
    const history: Op[] = [
      { ...read, index: 0, timeNs: 1e9, type: 'invoke' },
      { ...read, index: 1, timeNs: 2e9, type: 'ok' },
      { ...read, index: 2, timeNs: 3e9, type: 'invoke' },
    ];
    const failuresWith = (ops: readonly number[]): readonly string[] => {
      const regular = { valid: false, anomalies: [{ ops, explanation: 'too old' }] };
      const violations = violationsOf(
        { checkers: { regular }, deciding: ['regular'] } as unknown as Results,
        history,
      );
      return listed({ history, violations }).filter((line) => line.includes('failure'));
    };
    assert.deepEqual(failuresWith([0]), ['2 failure n2 regular: too old']);
    assert.deepEqual(failuresWith([]), ['3 failure - regular: too old']);
  });

  it('counts the times of the start-up back from its end', () => {
    const trace = new Trace();
    const scheduler = new Scheduler();
    trace.attach(scheduler, { timeNsOf: (atUs) => Math.max(0, atUs - 5e6) * 1000 });
    scheduler.after(1e6, () => trace.log('n1', 'stdout', 'up'));
    scheduler.after(2e6, () => trace.source.interrupted('n1', 1, [{ file: 'a.py', line: 7, name: 'vote' }]));
    scheduler.after(4e6, () => trace.message('arrived', 'n1', 'n2', 3e6, { type: 'early' }));
    scheduler.after(6e6, () => trace.message('arrived', 'n1', 'n2', 4e6, { type: 'late' }));
    while (scheduler.step());
    trace.sampled([leading(0, 1, 'elected')], [3e6]);
    trace.source.quote(() => [{ file: 'a.py', lines: [] }]);
    assert.deepEqual(listed(trace.recorded()), [
      '-4 stdout n1 up',
      '-3 switch n1 a thread is interrupted at a.py:7 (vote)',
      '-2 role n1 elected',
      '-1 message n1>n2 [sent -2] early',
      '1 message n1>n2 [sent -1] late',
    ]);
    assert.equal(trace.recorded().messages[0]!.timeNs, 0);
  });

  it('merges every kind of event by time', () => {
    const lines = listed({
      history: [
        { index: 0, timeNs: 2e9, process: 3, type: 'invoke', f: 'write', key: 'k', value: 7 },
        {
          index: 1,
          timeNs: 4e9,
          process: 'nemesis',
          type: 'info',
          f: 'start-kill',
          value: { nodes: ['n2'] },
        },
      ],
      messages: [
        sent(3, '12 bytes', { binary: { size: 12, hex: 'ff'.repeat(9) } }),
        sent(5, 'put', { fate: 'dropped' }),
      ],
      logs: [printed(6, 'in two'), printed(7, ' pieces\r\nno end')],
      states: [leading(1, 1, 'first'), leading(8, 1, 'longer log'), leading(9, 2, 'again')],
      failure: { kind: 'crash', node: 'n1', timeNs: 9e9, explanation: 'n1 exited' },
    });
    assert.deepEqual(lines, [
      '1 role n1 first',
      '2 invoke c3 #0 write k 7',
      '3 message n1>n2 [sent 3] 12 bytes ffffffffffffffff ff…',
      '4 fault - start-kill nodes=[n2]',
      '5 lost n1>n2 [sent 5] put',
      '6 stderr n1 in two pieces',
      '7 stderr n1 no end',
      '8 state n1 longer log',
      '9 role n1 again',
      '9 failure n1 crash: n1 exited',
    ]);
  });

  it('keeps the order of messages and output at one instant', () => {
    const trace = new Trace();
    trace.log('n1', 'stdout', 'before\n');
    trace.message('arrived', 'n1', 'n2', 0, { type: 'put' });
    trace.log('n2', 'stdout', 'after\n');
    assert.deepEqual(listed(trace.recorded()), [
      '0 stdout n1 before',
      '0 message n1>n2 [sent 0] put',
      '0 stdout n2 after',
    ]);
  });

  it('folds heartbeats that interleave without a period, but not across a new event', () => {
    const messages = [2, 3, 3, 2, 2, 3, 2, 2, 2].map((to, at) => sent(at, 'beat', { to: `n${to}` }));
    assert.deepEqual(listed({ messages, logs: [printed(6.5, 'new\n')] }).slice(2), [
      '2 message n1>n3 [sent 2] [2 times until 5] beat',
      '3 message n1>n2 [sent 3] [3 times until 6] beat',
      '6.500000 stderr n1 new',
      '7 message n1>n2 [sent 7] [2 times until 8] beat',
    ]);
  });

  it('does not fold messages that differ beyond what a line shows', () => {
    const messages = [1, 2, 3, 4].map((at) =>
      sent(at, '200 bytes', { binary: { size: 200, hex: String(at).padStart(400, '0') } }),
    );
    assert.equal(listed({ messages }).length, 4);
  });

  it('marks a message as overtaken only by an arrival on its link, from outside its connection', () => {
    const kindOfLast = (...all: Partial<MessageRecord>[]): string | undefined => {
      const messages = all.map((one, at) => sent(10 + at, `m${at}`, { sentNs: 9 - at, ...one }));
      return listed({ messages }).at(-1)?.split(' ')[1];
    };
    assert.equal(kindOfLast({}, {}), 'overtaken');
    assert.equal(kindOfLast({ to: 'n3' }, {}), 'message');
    assert.equal(kindOfLast({ fate: 'dropped' }, {}), 'message');
    assert.equal(kindOfLast({ connection: 1 }, { connection: 1 }), 'message');
    assert.equal(kindOfLast({ connection: 1 }, { connection: 2 }, { connection: 1 }), 'overtaken');
  });

  it('escapes control characters', () => {
    assert.deepEqual(listed({ logs: [printed(1, '\u001B[2J\r\0\u202E\n')], messages: [sent(2, 'a\nb')] }), [
      String.raw`1 stderr n1 \u{1b}[2J\u{d}\u{0}\u{202e}`,
      String.raw`2 message n1>n2 [sent 2] a\u{a}b`,
    ]);
  });

  it('says what its limits leave out', () => {
    assert.deepEqual(listed({ logs: [printed(1, 'a\nb\nc\nd\n')] }, 70), [
      '1 stderr n1 a',
      '# 2 lines are left out here, to keep 70 bytes',
      '1 stderr n1 d',
    ]);
    const flood = listed({ logs: [printed(1, '\n'.repeat(traceEntriesMax + 1))] });
    assert.equal(flood.at(-1), '1 note - only the first 100000 lines of output are listed');
  });
});
