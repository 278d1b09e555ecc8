import assert from 'node:assert/strict';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { fieldsOf } from '../../../../harness/base/json.ts';
import { LogReads } from '../../../../harness/client/logReads.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import type { WireRequest } from '../../../../harness/contract/wire.ts';
import { logReadsOf, readLogFile } from '../../../../harness/targets/submission/logFile.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const manifest: Manifest = { name: 'a', model: 'leader-follower', api: 'escribir', run: ['a'] };

/** After an acknowledged write to x. The result takes the status of `/leer`, and gives the value or status that is recorded. */
function readerOf(files: Record<string, string>, reads = 'leader', env = {}) {
  const logReads = logReadsOf(
    manifest,
    { reads, failover: 'none' },
    {
      envOf: (node) => ({ NODE_ID: node, ...env }),
      textOf: (_, name) => files[name] ?? '',
    },
  )!;
  const write = { method: 'POST', path: '/escribir', body: { x: 1 } } as const;
  logReads.onRequest(nodeId(1), write)({ kind: 'answer', status: 200, body: {} });
  return (
    node: number,
    status: number,
    key = 'x',
    marks: Pick<WireRequest, 'isOfOwnCopy' | 'isOfLog'> = {},
  ): unknown => {
    const given = { kind: 'answer', status, body: {} } as const;
    const outcome = logReads.onRequest(nodeId(node), { method: 'GET', path: `/leer/${key}`, ...marks })(
      given,
    );
    assert(outcome.kind === 'answer');
    return outcome.body === given.body ? 'unchanged' : (fieldsOf(outcome.body)['valor'] ?? outcome.status);
  };
}

describe("a storage node's log", () => {
  const folder = temporaryFolder();
  const logs = { 'log_n1.txt': '{"x":1}\n{"x":2,"_seq":2}\r\n{"y":"x"}\n{"x":3', 'log_n2.txt': '{"x":1}\n' };

  it('gives the last whole line with the key, if there is no read route', () => {
    const read = readerOf(logs);
    assert.deepEqual([read(1, 404), read(1, 501), read(1, 500)], [2, 2, 'unchanged']);
  });

  it('does not show a first write that has not been acknowledged', () => {
    assert.equal(readerOf(logs)(1, 404, 'y'), 404);
  });

  it('is read at a follower only if reads may be stale', () => {
    assert.equal(readerOf(logs)(2, 404), 403);
    const read = readerOf(logs, 'any');
    assert.deepEqual([read(2, 404), read(2, 403), read(3, 404)], [1, 1, 404]);
  });

  it("shows a follower's own copy, unless it keeps no log in the leader's format", () => {
    const own = (files: Record<string, string>, node: number): unknown =>
      readerOf(files)(node, 404, 'x', { isOfOwnCopy: true });
    assert.deepEqual([own(logs, 2), own(logs, 3)], [1, 403]);
    assert.equal(own({ ...logs, 'log_n2.txt': '{"entry":{"x":1}}\n' }, 2), 403);
  });

  it('shows what a follower has logged before its read route does, but only to a read that asks for it', () => {
    const read = readerOf(logs, 'any');
    assert.deepEqual([read(1, 200), read(2, 404)], ['unchanged', 'unchanged']);
    const isOfLog = true;
    assert.deepEqual([read(2, 404, 'x', { isOfLog }), read(3, 404, 'x', { isOfLog })], [1, 'unchanged']);
  });

  it('is offered as a whole with the read of an acknowledged key, also if the read route serves it', () => {
    const reads = new LogReads((node) => `log of ${node}`, true);
    const success = { kind: 'answer', status: 200, body: { valor: 1 } } as const;
    const offered = (): string | undefined => {
      const outcome = reads.onRequest(nodeId(2), { method: 'GET', path: '/leer/x' })(success);
      return outcome.kind === 'answer' ? outcome.logOf?.(nodeId(1)) : undefined;
    };
    assert.equal(offered(), undefined);
    reads.onRequest(nodeId(1), { method: 'POST', path: '/escribir', body: { x: 1 } })(success);
    assert.equal(offered(), 'log of n1');
  });

  it('does not hide that a read route has lost a key', () => {
    const read = readerOf(logs);
    assert.deepEqual([read(1, 200), read(1, 404)], ['unchanged', 'unchanged']);
  });

  it('shows a loss only if it has once shown a write', () => {
    assert.equal(readerOf({ 'log_n1.txt': 'x=1\n' })(1, 404), 'unchanged');
    const emptied = { ...logs };
    const read = readerOf(emptied);
    emptied['log_n1.txt'] = '';
    assert.equal(read(1, 404), 404);
  });

  it('may have another name, but not outside the folder or behind a link', () => {
    const named = (name: string): unknown =>
      readerOf({ [name]: '{"x":1}' }, 'leader', { ARCHIVO_LOG: name })(1, 404);
    assert.deepEqual([named('own.log'), named('../own.log')], [1, 'unchanged']);
    writeFileSync(join(folder(), 'file'), 'text');
    symlinkSync('file', join(folder(), 'link'));
    assert.deepEqual(
      ['file', 'link', '.'].map((name) => readLogFile(join(folder(), name))),
      ['text', '', ''],
    );
  });
});
