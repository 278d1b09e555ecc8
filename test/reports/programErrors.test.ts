import assert from 'node:assert/strict';
import type { Op } from '../../harness/contract/event.ts';
import { partsOf } from '../../harness/contract/explanation.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { errorsOfRun, explainFirst } from '../../reports/story/explanation.ts';
import type { FailedRun } from '../../reports/story/failedRun.ts';
import { languages } from '../../reports/story/languages.ts';
import { programErrors } from '../../reports/story/programErrors.ts';
import { band, explain, type Scenario } from './explainDrawing.ts';

const traceback = (error: string): string =>
  `Traceback (most recent call last):\n  File "/home/ana/node.py", line 7, in sync\n    merge(reply)\n${error}\n`;
const inThread = (error: string): string => `Exception in thread Thread-1 (sync):\n${traceback(error)}`;
const inHandler = (error: string): string => `Exception on /sync [POST]\n${traceback(error)}`;
const refused = 'ConnectionRefusedError: [Errno 111] Connection refused';

function explainFailed(scenario: Scenario): ReturnType<typeof explain> {
  const bands = [band('pause', 'n3', 0, 9)];
  return explain('p0@n1  |- x: write 1 -x', { kind: 'unanswered', error: 'timeout', bands, ...scenario });
}

const hasFix = ({ rows }: ReturnType<typeof explain>): boolean => rows.some(({ label }) => label === 'Fix');

const bare: FailedRun = {
  history: [],
  operations: [],
  bands: [],
  results: { guarantee: { claimed: [], judged: [] } },
};

describe("a program's own errors", () => {
  it('come first, once, in place of the guessed cause and the blame on a fault', () => {
    const guessed = explainFailed({});
    assert(hasFix(guessed) && guessed.what.includes('paused'));
    const account = explainFailed({ output: inThread('TypeError: no reply').repeat(2) });
    assert.equal(
      partsOf(account)[0]!.text,
      'an uncaught exception at node.py:7 ended a thread of n1, n2, n3, n4 and n5 (10 times): TypeError: no reply',
    );
    assert(!hasFix(account) && !account.what.includes('paused'));
  });

  it('leave the cause if the program may have caught them, or a call to a peer failed', () => {
    for (const output of [traceback('KeyError: 1'), inThread(refused)]) {
      const account = explainFailed({ output });
      assert(account.errors !== undefined && hasFix(account));
    }
  });

  it('leave out failed calls that cost no lasting thread', () => {
    for (const output of [traceback(refused), inHandler(refused), inThread(refused).repeat(6)])
      assert.equal(explainFailed({ output }).errors, undefined);
  });

  it('include a failed call that failed the request, unless the node responded in its own words', () => {
    const output = inHandler(refused);
    assert.match(
      explainFailed({ output, error: '500' }).errors!.text,
      /handler on n1: ConnectionRefusedError/,
    );
    assert.equal(explainFailed({ output, error: '500 quorum not reached' }).errors, undefined);
  });

  it('give an exit the line of its exception, and no other', () => {
    const output = traceback('TypeError: no reply');
    const after = (why: string, language: 'en' | 'es'): string | undefined => {
      const value = { node: 'n1', why };
      const exit: Op = { index: 0, timeNs: 1, process: 'nemesis', type: 'info', f: 'node-exited', value };
      return errorsOfRun({ ...bare, history: [exit], outputOf: () => output }, language)?.text;
    };
    const why = 'exited with code 1: TypeError: no reply';
    assert.equal(after(why, 'en'), 'n1 exited at node.py:7: TypeError: no reply');
    assert.equal(after(why, 'es'), 'n1 terminó en node.py:7: TypeError: no reply');
    assert.match(after('exited with code 3', 'en')!, /^\nn1 exited with code 3\nn1 printed an exception at/);
  });

  it('include an exit just after a failed request, but not one after a wrong read', () => {
    const value = { node: 'n1', why: 'exited with code 3' };
    const errorsAfter = ({ found }: ReturnType<typeof explain>): number => {
      const timeNs = found.timeNs + 1e6;
      const exit: Op = { index: 9, timeNs, process: 'nemesis', type: 'info', f: 'node-exited', value };
      return programErrors({ ...bare, history: [exit] }, found).length;
    };
    assert.equal(errorsAfter(explainFailed({})), 1);
    assert.equal(errorsAfter(explain('p0@n1  |- x: write 1 -|  |- x: read -> null -|')), 0);
  });

  it('include what a simulated node never printed, up to the failure', () => {
    const uncaught = [5, 20].map((timeNs) => ({
      node: 'n1',
      timeNs,
      error: 'KeyError',
      message: 'k',
      place: `node.py:${timeNs}`,
    }));
    const source: SimTrace['source'] = {
      sites: [],
      messages: [],
      responses: [],
      errors: [],
      excerpts: [],
      uncaught,
    };
    const internalFailure = { kind: 'stall', node: 'n1', timeNs: 10, explanation: 'no write succeeded' };
    const run = { ...bare, trace: { messages: [], source } };
    assert.equal(
      explainFirst(languages.en, { ...bare.results, internalFailure }, [], run)!.errors!.text,
      'an uncaught exception at node.py:5 ended a task or a callback of n1: KeyError: k',
    );
  });
});
