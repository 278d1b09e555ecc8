/** The functions behind a failure, on a hand-made record of a run. */
import assert from 'node:assert/strict';
import type { Language } from '../../harness/contract/language.ts';
import type { Place, SendSite, SourceTrace, Turn } from '../../harness/contract/source.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import { linesBehind } from '../../reports/source/behind.ts';
import { plumbingIn, plumbingOf } from '../../reports/source/plumbing.ts';
import { Timeline } from '../../reports/source/timeline.ts';
import type { FailedRun } from '../../reports/story/failedRun.ts';

const ms = 1e6;
const at = (name: string, line: number, file = 'node.py'): Place => ({ file, line, name });
const responseOf = (maker: Place, file?: string): SendSite => ({
  calls: [at('respond', 90, file), at('dispatch', 80, file)],
  before: [maker],
});

describe('the functions behind two leaders', () => {
  const statements = [
    ...[at('dispatch', 79), at('respond', 90)],
    ...[at('on_vote', 10), at('on_vote', 11), at('on_vote', 13)],
    ...[at('count', 20), at('count', 21)],
    ...[at('on_beat', 30), at('tick', 40)],
  ];
  const paths = [[0, 2, 3, 4, 1], [5, 6], [0, 7, 1], [8]];
  const beats = [1, 2, 3, 4, 5].map((number) => number * 10 * ms);
  const all: Turn[] = [
    ...beats.flatMap((timeNs): Turn[] => [
      ['n1', timeNs, 1, 3],
      ['n3', timeNs + ms, 1, 2],
    ]),
    ['n3', 60 * ms, 2, 0],
    ['n2', 61 * ms, 1, 1],
  ];
  const reply = (request: string, to: string, sentNs: number) => {
    const message = { type: 'HTTP 200', request, body: { ok: true } };
    return { from: 'n3', to, sentNs, timeNs: sentNs + ms, fate: 'arrived' as const, message };
  };
  const vote = reply('POST /vote', 'n2', 60 * ms);
  const states = (['candidate', 'leader'] as const).map((role, index): NodeState => ({
    node: 'n2',
    timeNs: (55 + 7 * index) * ms,
    state: {},
    raft: { role },
  }));

  function textOf(more: Partial<SourceTrace> = {}, language: Language = 'en'): string | undefined {
    const source: SourceTrace = {
      sites: [responseOf(statements[4]!), responseOf(statements[7]!)],
      messages: [{ ...vote, site: 0 }],
      responses: [],
      errors: [],
      excerpts: [],
      turns: { statements, paths, all },
      ...more,
    };
    const messages = [...beats.map((timeNs) => reply('POST /beat', 'n1', timeNs + ms)), vote];
    const internalFailure = { kind: 'election-safety', node: 'n2', timeNs: 62 * ms, explanation: '' };
    const results = { internalFailure } as FailedRun['results'];
    const run = { history: [], operations: [], bands: [], results, trace: { messages, states, source } };
    return linesBehind(run, undefined, language)?.text;
  }

  it('are those that changed the state and answered the rare request, and not the dispatcher', () => {
    assert.deepEqual(textOf()?.split('\n').slice(1, 3), [
      'count (node.py:20–21): n2 ran it at 0.061 s, on receiving “POST /vote → HTTP 200 ok: true” from n3, before the state of n2 showed role "leader"',
      'on_vote (node.py:10–11, 13): n3 ran it at 0.060 s, and sent n2 “POST /vote → HTTP 200 ok: true”',
    ]);
    assert.doesNotMatch(textOf()!, /dispatch|respond/);
    assert.match(
      textOf({}, 'es')!,
      /on_vote \(node\.py:10–11, 13\): n3 lo ejecutó a los 0,060 s, y envió a n2/,
    );
  });

  it('are at most three, with a line that two threads ran at once first, and no failed call', () => {
    const places = [at('add', 50), at('caller', 60)];
    const text = textOf({
      interruptions: [{ node: 'n2', timeNs: ms, places, meanwhile: 'same-assignment' }],
      errors: [{ kind: 'caught', node: 'n2', timeNs: ms, error: 'OSError', places: [at('call', 70)] }],
    });
    assert.deepEqual(text?.match(/^\w+/gm), ['add', 'count', 'on_vote']);
  });

  it('include that of an uncaught exception', () => {
    const uncaught = [{ node: 'n1', timeNs: ms, error: 'KeyError', message: '', place: 'node.py:40' }];
    assert.deepEqual(textOf({ uncaught })?.match(/^\w+/gm), ['tick', 'count', 'on_vote']);
  });

  it('name the function of a line whose stack has no names', () => {
    const interruption = {
      node: 'n2',
      timeNs: ms,
      places: [at('', 40)],
      meanwhile: 'same-assignment',
    } as const;
    assert.match(textOf({ interruptions: [interruption] })!, /^\ntick \(node\.py:40\)/);
  });

  it('are not called the top level where no statement says so', () => {
    const race = { node: 'n2', timeNs: ms, places: [at('', 41)], meanwhile: 'same-assignment' } as const;
    assert.match(textOf({ interruptions: [race] })!, /^\nnode\.py:41: /);
  });

  it('leave out an exception whose line is in two files of the same name', () => {
    const uncaught = [{ node: 'n1', timeNs: ms, error: 'KeyError', message: '', place: 'node.py:40' }];
    const turns = { statements: [...statements, at('other', 40, 'old/node.py')], paths, all };
    assert.doesNotMatch(textOf({ uncaught, turns })!, /exception/);
  });

  describe('with a helper', () => {
    const helpers = [at('post', 70), at('post', 71)];
    const turns = { statements: [...statements, ...helpers], paths: paths.with(1, [5, 6, 9, 10]), all };

    it('share a line if they have the same node, moment and message', () => {
      const both = /^count \(node\.py:20–21\), post \(node\.py:70–71\): n2 (ran them|los ejecutó) /m;
      assert.match(textOf({ turns })!, both);
      assert.match(textOf({ turns }, 'es')!, both);
    });

    it('leave it out if it sends several kinds of request from one line', () => {
      const sites = [{ calls: [helpers[1]!], before: [] }];
      const sending = (...types: string[]) =>
        types.map((type) => ({ from: 'n2', to: 'n3', sentNs: ms, message: { type }, site: 0 }));
      assert.match(
        textOf({ turns, sites, messages: sending('GET /a/x', 'GET /a/y', 'connection refused') })!,
        /post/,
      );
      assert.doesNotMatch(textOf({ turns, sites, messages: sending('GET /a/x', 'GET /b/x') })!, /post/);
    });
  });

  it('are unknown if no turn was recorded', () => {
    assert.equal(textOf({ turns: { statements, paths, all: [] } }), undefined);
  });
});

describe('code that only moves messages', () => {
  it('includes what begins the handling of every kind of request, but not a helper of all handlers', () => {
    const statements = [at('accept', 1), at('a', 2), at('b', 3), at('c', 4), at('save', 5)];
    const paths = [1, 2, 3].map((handler) => [0, handler, 4]);
    const all = paths.map((_, index): Turn => ['n1', (index + 1) * ms, 1, index]);
    const messages = all.map(([to, timeNs]) => {
      return { from: 'n2', to, sentNs: 1, timeNs, fate: 'arrived', message: { type: `GET /${timeNs}` } };
    });
    const run = { operations: [], trace: { messages } } as unknown as FailedRun;
    const source = { sites: [], messages: [], responses: [], errors: [], excerpts: [] };
    const isPlumbing = plumbingOf(new Timeline(run, source, { statements, paths, all }));
    assert.deepEqual(statements.filter(isPlumbing), [at('accept', 1)]);
  });

  it('includes the whole file of a framework', () => {
    const isPlumbing = plumbingIn([responseOf(at('get', 1), 'web.py'), responseOf(at('put', 2), 'web.py')]);
    assert.deepEqual([isPlumbing(at('parse', 5, 'web.py')), isPlumbing(at('put', 2))], [true, false]);
  });

  it('excludes a handler that chooses among responses, even if another file helps it', () => {
    const sites = [11, 12, 13].map((line) => ({
      calls: [at('respond', 90), at('handle', line)],
      before: [at(`helper${line}`, 1, 'store.py')],
    }));
    assert.deepEqual([at('handle', 11), at('respond', 90)].map(plumbingIn(sites)), [false, true]);
  });
});
