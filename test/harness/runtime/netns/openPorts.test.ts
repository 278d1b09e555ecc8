import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openPortsIn } from '../../../../harness/runtime/netns/openPorts.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the open ports of a namespace', () => {
  const folder = temporaryFolder();

  /** Port 1 is in the table of IPv4, and port 2 in that of IPv6. */
  async function portsWith(counts: Readonly<Record<string, string>>): Promise<readonly number[]> {
    const tables = { tcp: '0: 00:0001 00:0000 0A \n', tcp6: '0: 00:0002 00:0000 0A \n', udp: '' };
    for (const [name, text] of Object.entries({ ...tables, ...counts }))
      writeFileSync(join(folder(), name), text);
    return (await openPortsIn(folder())).map(({ port }) => port);
  }

  it('are not sought in a table that the kernel counts as empty', async () => {
    const sockstat = 'sockets: used 12\nTCP: inuse 10 orphan 0\nUDP: inuse 0 mem 0\n';
    assert.deepEqual(await portsWith({ sockstat, sockstat6: 'TCP6: inuse 0\n' }), [1]);
  });

  it('are sought in all tables if the kernel does not count', async () => {
    assert.deepEqual(await portsWith({}), [1, 2]);
    assert.deepEqual(await portsWith({ sockstat: 'sockets: used 0\nTCP: inuse 0\n' }), [1, 2]);
  });
});
