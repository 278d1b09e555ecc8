import assert from 'node:assert/strict';
import type { Meanwhile, SourceTrace } from '../../harness/contract/source.ts';
import type { Step } from '../../reports/messages/story.ts';
import { linesOfSteps } from '../../reports/source/stepLines.ts';

describe('the lines of a request between nodes', () => {
  const reply = { type: 'HTTP 200', request: 'PUT /store' };
  const step = (from: string, to: string, sentNs: number, content: Step['content']): Step => {
    const arrow = { from, to, sentNs, isLost: false };
    return { kind: 'message', timeNs: sentNs + 5, label: '', aside: '', arrow, content };
  };
  const request = step('n1', 'n2', 0, { type: 'PUT /store' });

  function linesOf(repliedNs: number, steps: readonly Step[]): string[][] {
    const source: SourceTrace = {
      sites: [{ calls: [], before: [{ file: 'node.py', line: 7, name: 'replace' }] }],
      messages: [{ from: 'n2', to: 'n1', sentNs: repliedNs, message: reply, site: 0 }],
      responses: [],
      errors: [],
      excerpts: [],
    };
    return linesOfSteps(source, steps).map((lines) => lines.map(({ what }) => what));
  }

  it('include its handler, unless the reply is a step too', () => {
    assert.deepEqual(linesOf(5, [request]), [['n2 replied']]);
    assert.deepEqual(linesOf(5, [request, step('n2', 'n1', 5, reply)]), [[], ['n2 sent']]);
  });

  it('name an interruption only if another thread ran, and prefer an assignment that both ran', () => {
    const shownOf = (...kinds: readonly (Meanwhile | undefined)[]): readonly string[] => {
      const interruptions = kinds.map((meanwhile, at) => {
        const places = [{ file: 'node.py', line: at + 1, name: 'add' }];
        return { node: 'n2', timeNs: 5, places, ...(meanwhile && { meanwhile }) };
      });
      const source = { sites: [], messages: [], responses: [], errors: [], excerpts: [], interruptions };
      return linesOfSteps(source, [request])[0]!.map(({ what, calls }) => `${calls[0]!.line}: ${what}`);
    };
    assert.deepEqual(shownOf(undefined, 'other-lines'), ['2: n2 had a thread interrupted (another ran)']);
    assert.deepEqual(shownOf('same-assignment', 'other-lines'), [
      '1: n2 had a thread interrupted (another ran the same assignment)',
    ]);
  });

  it('leave out a caught connection error once a fault has begun', () => {
    const places = [{ file: 'node.py', line: 1, name: 'call' }];
    const errors = [{ kind: 'caught', node: 'n2', timeNs: 5, error: 'OSError', places } as const];
    const source = { sites: [], messages: [], responses: [], errors, excerpts: [] };
    const shownIfCutAt = (fromNs: number): readonly string[] =>
      linesOfSteps(source, [request], 'en', [{ fromNs }])[0]!.map(({ what }) => what);
    assert.deepEqual(shownIfCutAt(0), []);
    assert.deepEqual(shownIfCutAt(9), ['n2 caught OSError']);
  });

  it('leave out a later reply, which may be that of another request', () => {
    assert.deepEqual(linesOf(6, [request]), [[]]);
  });
});
