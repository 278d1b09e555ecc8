import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { systemOf } from '../../../../harness/targets/database/asSystem.ts';
import type { Database, DatabaseNode } from '../../../../harness/targets/database/database.ts';
import type { Connection } from '../../../../harness/targets/database/redis/connection.ts';
import { databaseOf } from '../../../../harness/targets/database/index.ts';
import { operations } from '../../../../harness/targets/database/redis/operations.ts';
import { command } from '../../../../harness/targets/database/redis/server.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { Rejected } from '../../../../harness/contract/definiteErrors.ts';

describe('a Redis write that waits for replicas', () => {
  const node = { options: { wait: 1 } } as unknown as DatabaseNode;
  /** A node without replicas, on which every script returns this value. */
  function connectionTo(reply: number, role: readonly string[]): Connection {
    const exec = () => Promise.resolve([role, reply].map((value) => [null, value]));
    const multi = () => ({ role: () => ({ eval: () => ({ exec }) }) });
    return { server: { multi, wait: () => Promise.resolve(0) } } as never;
  }
  const cas = (reply: number, role = ['master']): Promise<unknown> =>
    operations.cas?.(connectionTo(reply, role), { kind: 'cas', key: 'k', from: 1, to: 2 }, node) ??
    Promise.resolve();

  it('is not refused by a replica, whose value may be stale', async () => {
    await assert.rejects(cas(0, ['slave', 'n1']), /the node is a replica/);
  });

  it('has an unknown outcome if too few replicas acknowledge it', async () => {
    await assert.rejects(cas(1), (error: Error) => !('applied' in error));
  });

  it('fails definitely if it was rejected', async () => {
    await assert.rejects(cas(0), Rejected);
  });

  it('cannot wait for more replicas than the cluster has', () => {
    const system = systemOf(databaseOf('redis') as Database);
    const sized = (wait: number): unknown => system.sized?.({ wait, minReplicas: 0 }, 3);
    assert.deepEqual(sized(2), { wait: 2, minReplicas: 0 });
    assert.throws(() => sized(3), /need 3 replicas besides the primary: use --nodes 4 or more/);
  });
});

describe('the command that starts Redis', () => {
  const folder = temporaryFolder();

  it('runs programs whose paths contain an apostrophe', () => {
    const echo = join(folder(), "ana's redis");
    symlinkSync('/bin/echo', echo);
    const [shell = '', ...args] = command({ program: () => echo } as unknown as DatabaseNode);
    const printed = execFileSync(shell, args, { encoding: 'utf8' });
    assert.deepEqual(printed.trim().split('\n').sort(), ['redis.conf', 'sentinel.conf']);
  });
});
