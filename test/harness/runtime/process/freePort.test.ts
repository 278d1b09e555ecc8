import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import { freePort, releasePort } from '../../../../harness/runtime/process/freePort.ts';
import { eventually } from '../../../eventually.ts';

describe('free ports', () => {
  it('are below the ephemeral range', async () => {
    const range = isLinux ? readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8') : '49152\t65535';
    const [low = 0] = range.split('\t').map(Number);
    assert.ok((await freePort()) < low);
  });

  if (isLinux)
    it('cannot be reserved by another process until they are released', async () => {
      const port = await freePort();
      const module = JSON.stringify(resolve('harness/runtime/process/freePort.ts'));
      const script = `import(${module}).then((ports) => ports.reservePort(${port})).then(console.log)`;
      const reservedByChild = () =>
        execFileSync(process.execPath, ['--import', 'tsx', '-e', script], { encoding: 'utf8' }).includes(
          'true',
        );
      assert.equal(reservedByChild(), false);
      releasePort(port);
      await eventually('the other process reserves the port', reservedByChild);
    });
});
