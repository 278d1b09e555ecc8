/** The calls behind a failure, on hand-made records of runs. */
import assert from 'node:assert/strict';
import type { Op } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Place, RanStatement, SendSite, SourceTrace, Turn } from '../../harness/contract/source.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import type { Call } from '../../reports/messages/calls.ts';
import { decidingCalls, forwardedCall } from '../../reports/messages/decidingCalls.ts';
import { functionsBehind, linesBehind } from '../../reports/source/behind.ts';
import { callTreeOf, frameworksIn } from '../../reports/source/callTree.ts';
import { Timeline } from '../../reports/source/timeline.ts';
import type { FailedRun, Violation } from '../../reports/story/failedRun.ts';
import { observationOf } from '../../reports/story/observations.ts';

const ms = 1e6;
const at = (name: string, line: number, caller?: Place): RanStatement => ({
  file: 'node.py',
  line,
  name,
  caller,
});
const dispatch: Place = { file: 'web.py', line: 80, name: 'dispatch' };
const responseOf = (maker: Place): SendSite => ({ calls: [dispatch], before: [maker] });

describe('the calls behind a stale read', () => {
  const [put, get, spread] = [
    at('put', 10, dispatch),
    at('get', 40, dispatch),
    at('spread', 20, at('put', 10)),
  ];
  const start = ['n1', 0, 0, [at('', 1), at('main', 90)]] as const;
  const ran: readonly (readonly [string, number, number, readonly RanStatement[]])[] = [
    start,
    ['n1', 2, 1, [dispatch, put, spread, at('spread', 21, put), at('put', 12, dispatch)]],
    ['n1', 2, 2, [at('send', 30, spread)]],
    ['n1', 2, 3, [dispatch, at('status', 70, dispatch)]],
    ['n3', 3, 1, [dispatch, at('copy', 50, dispatch)]],
    ['n2', 11, 1, [dispatch, get]],
    ['n2', 20, 2, [at('tick', 60)]],
  ];
  const history = [
    { type: 'invoke', f: 'write', value: 7, node: 'n1', timeNs: 1 * ms },
    { type: 'ok', f: 'write', value: 7, node: 'n1', timeNs: 5 * ms },
    { type: 'invoke', f: 'read', value: null, node: 'n2', timeNs: 10 * ms },
    { type: 'ok', f: 'read', value: null, node: 'n2', timeNs: 12 * ms },
  ].map((op, index) => ({ ...op, index, process: 0, key: 'x' }) as Op);
  const message = { type: 'POST /copy', body: { key: 'x', value: 7 } };
  const copy = { from: 'n1', to: 'n3', sentNs: 2 * ms, message };

  function failureOf(turns = ran, more: Partial<SourceTrace> = {}): readonly [FailedRun, Violation] {
    const statements = turns.flatMap(([, , , own]) => own);
    const source: SourceTrace = {
      sites: [responseOf(put), responseOf(get), { calls: [at('send', 30)], before: [] }],
      messages: [{ ...copy, site: 2 }],
      responses: [
        { node: 'n1', timeNs: 5 * ms, site: 0 },
        { node: 'n2', timeNs: 12 * ms, site: 1 },
      ],
      errors: [],
      excerpts: [],
      turns: {
        statements,
        paths: turns.map(([, , , own]) => own.map((one) => statements.indexOf(one))),
        all: turns.map(([node, timeMs, thread], path): Turn => [node, timeMs * ms, thread, path]),
      },
      ...more,
    };
    const trace = { messages: [{ ...copy, timeNs: 3 * ms, fate: 'arrived' }], source };
    const run = { ...historyDataOf(history), history, results: {}, trace } as unknown as FailedRun;
    const [newer, read] = run.operations.map(observationOf);
    const witness = { kind: 'stale', read, newer, isElement: false, order: 'real-time' };
    return [run, { anomaly: { key: 'x' }, diagnosis: { witness } } as unknown as Violation];
  }

  const textOf = (failure = failureOf(), language: Language = 'en'): string =>
    linesBehind(...failure, language)?.text ?? '';

  it('lead from the write through its messages to the read, without the framework and other threads', () => {
    assert.deepEqual(textOf().split('\n').slice(1), [
      '0.001 s  n1, during write 7',
      '  put (node.py:10, 12)',
      '    spread (node.py:20–21)',
      '      send (node.py:30)',
      '0.003 s  n3, on receiving POST /copy from n1',
      '  copy (node.py:50)',
      '0.010 s  n2, during read → null',
      '  get (node.py:40)',
    ]);
    assert.match(textOf(failureOf(), 'es'), /^0,003 s {2}n3, al recibir POST \/copy de n1$/m);
  });

  it('are at most eight, and the outermost', () => {
    const chain = Array.from({ length: 12 }, (_, depth) =>
      at(`helper${depth}`, 100 + depth, depth === 0 ? put : at(`helper${depth - 1}`, 99 + depth)),
    );
    const failure = failureOf(ran.with(1, ['n1', 2, 1, [put, ...chain]]));
    assert.deepEqual(
      functionsBehind(...failure, 'en').map(({ calls }) => calls[0]!.name),
      ['put', 'helper0', 'helper1', 'helper2', 'helper3', 'send', 'copy', 'get'],
    );
  });

  it('include the line that two threads ran at once', () => {
    const race = {
      node: 'n1',
      timeNs: 2 * ms,
      places: [at('count', 5), put],
      meanwhile: 'same-assignment',
    } as const;
    assert.match(
      textOf(failureOf(ran, { interruptions: [race] })),
      /n1 had a thread interrupted \(another ran the same assignment\)\n {2}put .*\n {4}count \(node\.py:5\)/,
    );
  });

  it('show the read also if the write has run the same handler', () => {
    const shared = ran.with(5, ['n2', 11, 1, [dispatch, put]]);
    assert.match(textOf(failureOf(shared)), /n2, during read → null\n {2}put \(node\.py:10\)$/);
  });

  it("leave out what the program's own server runs for every request, and show its routing once", () => {
    const serve = at('serve', 80);
    const served = (name: string, line: number): readonly RanStatement[] => {
      const route = at('route', 100 + line, serve);
      return [serve, route, at(name, line, route), at('respond', 85, serve)];
    };
    const turns = [
      ['n1', 2, 1, served('put', 10)],
      ['n3', 3, 1, served('copy', 50)],
      ['n2', 11, 1, served('get', 40)],
    ] as const;
    assert.deepEqual(
      functionsBehind(...failureOf(turns), 'en').map(({ calls }) => calls[0]!.name),
      ['route', 'put', 'copy', 'get'],
    );
  });

  it('include the node that took the write from a proxy', () => {
    const [run, violation] = failureOf(
      ran.toSpliced(5, 0, ['n2', 4, 1, [dispatch, at('accept', 55, dispatch)]]),
    );
    const toN2 = { ...copy, to: 'n2', sentNs: 3.5 * ms, timeNs: 4 * ms, fate: 'arrived' };
    const proxied = {
      ...run,
      config: { submission: { manifest: { proxy: { run: ['proxy'] } } } },
      trace: { ...run.trace, messages: [...run.trace!.messages, toN2] },
    } as unknown as FailedRun;
    assert.equal(forwardedCall(run.operations[0]!, proxied)?.sent.to, 'n2');
    assert.equal(forwardedCall(run.operations[0]!, run), undefined);
    assert.match(textOf([proxied, violation]), /n2, on receiving POST \/copy from n1\n {2}accept /);
  });

  it('count a message once that is under way during both operations', () => {
    const [run, violation] = failureOf();
    const slow = { ...copy, to: 'n2', timeNs: 13 * ms, fate: 'arrived' };
    const late = { ...run, trace: { messages: [slow] } } as unknown as FailedRun;
    assert.deepEqual(
      decidingCalls(late, violation).map(({ count }) => count),
      [1],
    );
  });

  it('leave out what the sending thread served while it waited for the reply', () => {
    const [run] = failureOf([
      ['n1', 2, 0, [at('send', 30)]],
      ['n1', 3, 0, [at('status', 70)]],
      ['n1', 4, 0, [at('send', 31)]],
    ]);
    const source = run.trace!.source!;
    const timeline = new Timeline(source, source.turns!);
    const call = { sent: copy, reply: { arrivalsNs: [4 * ms] } } as unknown as Call;
    assert.deepEqual(
      timeline.statementsIn(timeline.sending(call)).map(({ line }) => line),
      [30, 31],
    );
  });

  it('never include the start of the program', () => {
    assert.equal(textOf(failureOf([start])), '');
  });
});

describe('a tree of calls', () => {
  it('has each function once, also if they call each other', () => {
    const tree = callTreeOf(
      [at('a', 1, at('b', 5)), at('b', 5, at('a', 1)), at('a', 2, at('b', 5))],
      new Set(),
    );
    assert.deepEqual(
      tree.map(({ places, callers }) => [places.map(({ line }) => line), callers.length]),
      [
        [[1, 2], 0],
        [[5], 1],
      ],
    );
  });

  it('takes a file for a framework only if it responds for several functions from one place', () => {
    assert.deepEqual([...frameworksIn([responseOf(at('get', 1)), responseOf(at('put', 2))])], ['web.py']);
    const choosing = [11, 12].map((line) => ({
      calls: [at('respond', 90), at('handle', line)],
      before: [{ file: 'store.py', line: 1, name: `helper${line}` }],
    }));
    assert.equal(frameworksIn(choosing).size, 0);
  });
});
