import assert from 'node:assert/strict';
import { profiles } from '../../../harness/client/profiles/index.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { failureWarnings, type PrintedBy } from '../../../harness/results/failureWarnings.ts';
import { profileOf } from '../../../harness/targets/maelstrom/asSystem.ts';
import { dialects } from '../../../harness/targets/maelstrom/dialects.ts';
import { english } from '../../english.ts';

describe('warnings about operations that never succeeded', () => {
  const ended = (f: string, type: Op['type'], error?: string, process: Op['process'] = 0): Op => ({
    index: 0,
    timeNs: 0,
    process,
    type,
    f,
    value: null,
    ...(error !== undefined && { error }),
  });

  const warningsOf = (history: readonly Op[], profile = profiles['key-value']): readonly string[] =>
    english(failureWarnings(history, profile, ({ f }) => ({ kind: f, key: 'k1' }) as Action));

  it('give the most common error for each kind of operation', () => {
    const history = [
      ended('read', 'invoke'),
      ...['timeout', '200 without the result', 'timeout'].map((error) => ended('read', 'fail', error)),
      ended('write', 'info', '500'),
      ended('cas', 'info', '201'),
    ];
    assert.deepEqual(warningsOf(history), [
      'no read (GET /get/k1) ever succeeded; 2 of 3 ended with: timeout',
      'no write (POST /put) ever succeeded; 1 of 1 ended with: HTTP 500',
      'no cas (POST /cas) ever succeeded; 1 of 1 ended with: HTTP 201; only 200 counts as success, unless "statuses" in submission.json says otherwise',
    ]);
  });

  it('skip kinds that succeeded once, faults, and operations that never completed', () => {
    const history = [
      ...[ended('read', 'fail', 'timeout'), ended('read', 'ok')],
      ended('cas', 'invoke'),
      ended('start-kill', 'info', 'x', 'nemesis'),
    ];
    assert.deepEqual(warningsOf(history), []);
  });

  it("list the errors by node, so that followers' rejections do not hide the leader's error", () => {
    const at = (node: string, error: string, timeNs: number): Op => ({
      ...ended('write', 'info', error),
      node: node as NonNullable<Op['node']>,
      timeNs,
    });
    const broken = 'connection broken: the connection closed before a complete response';
    const history = [
      ...[1, 2, 3].map((time) => at('n2', '403 not the leader', time)),
      at('n1', broken, 7),
      at('n1', 'connection refused', 8),
      at('n1', broken, 9),
    ];
    const stderr = ['Traceback:', "TypeError: can't add", '-----', 'ConnectionResetError: reset by peer'];
    const printedBy: PrintedBy = (node, timeNs) =>
      node === 'n1' && timeNs === 7 ? { stdout: [], stderr } : undefined;
    const action = (): Action => ({ kind: 'write', key: 'k1', value: 1 });
    assert.deepEqual(english(failureWarnings(history, profiles['key-value'], action, printedBy)), [
      `no write (POST /put) ever succeeded; n1: ${broken}; n2: 403 not the leader`,
      "n1 printed: TypeError: can't add",
    ]);
    // If every node redirects clients, that is the error to report.
    assert.match(
      english(failureWarnings(history.slice(0, 3), profiles['key-value'], action))[0] ?? '',
      /3 of 3 .*403/,
    );
  });

  it('omit routes and statuses if requests are translated', () => {
    const broadcast = dialects.find(({ name }) => name === 'broadcast');
    assert.ok(broadcast);
    const history = [ended('add', 'info', '500 crash: oh'), ended('elements', 'fail', 'timeout')];
    assert.deepEqual(warningsOf(history, profileOf(broadcast)), [
      'no add (broadcast) ever succeeded; 1 of 1 ended with: crash: oh',
      'no elements (read) ever succeeded; 1 of 1 ended with: timeout',
    ]);
  });

  it('truncate long errors', () => {
    const [warning = ''] = warningsOf([ended('read', 'fail', 'x'.repeat(10_000))]);
    assert.ok(warning.length < 300);
    assert.match(warning, /xxx …$/);
  });
});
