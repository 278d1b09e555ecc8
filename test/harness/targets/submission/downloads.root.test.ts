/** The builds call only servers that the test starts, in namespaces of its own. Some machines keep /dev/net/tun for root. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { projectFile } from '../../../../harness/build/projectFile.ts';
import { complaintsIn } from '../../../../harness/grading/blame/complaints.ts';
import { isolatedCommand } from '../../../../harness/runtime/netns/isolation.ts';
import { findProgram, systemPath } from '../../../../harness/runtime/netns/systemPath.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';

/** Debian 12's pasta does not pass on that another machine, here the gateway, has refused a connection. */
const calls = `
const get = (options) => new Promise((resolve) => require('http')
  .get({ ...options, agent: false }, (reply) => reply.once('data', (data) => resolve(String(data))))
  .on('error', () => resolve('refused')));
(async () => {
  const found = { mirror: await get({ host: 'mirror.test' }), abstract: await get({ socketPath: '\\0teacher' }) };
  for (const host of ['127.0.0.1', '::1', '0.0.0.0', '198.51.100.1', '198.51.100.2', '172.31.0.1'])
    found[host] = await get({ host, port: 8000, signal: AbortSignal.timeout(2000) });
  console.log(JSON.stringify(found));
})()`;

/** A socket that is bound to an interface leaves by it, whatever the routes say. */
const boundCalls = `
import socket
for host, port in [('203.0.113.9', 80), ('127.0.0.1', 8000), ('172.31.0.1', 8000)]:
    link = socket.socket()
    link.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b'uplink')
    link.settimeout(2)
    print('connected' if link.connect_ex((host, port)) == 0 else 'refused')`;

describe('a sandboxed build', function () {
  this.timeout(60_000);
  const folder = temporaryFolder();
  before(function () {
    needsSandbox(this);
    needs(this, [...missingProgram('pasta'), ...missingProgram('python3')]);
  });

  /** `setUp` changes the machine first. */
  function outputOf(command: readonly string[], setUp = ':'): string {
    const node = [process.execPath, '--import', projectFile('harness/build/loader.js')];
    const machine = [...node, join(import.meta.dirname, 'downloadingMachine.ts'), folder(), ...command];
    const [program, ...args] = isolatedCommand(['sh', '-e', '-c', `${setUp}; exec "$@"`, 'sh', ...machine]);
    return execFileSync(program!, args, { encoding: 'utf8', env: { ...process.env, PATH: systemPath() } });
  }

  it('reaches another machine by name, through a resolver on loopback, but no service of this one', () => {
    const { mirror, ...own } = JSON.parse(outputOf(['node', '-e', calls])) as Record<string, string>;
    assert.equal(mirror, 'package');
    assert.deepEqual(Object.values(own), Array(7).fill('refused'));
  });

  it('cannot get past the filter by choosing an interface, or by deleting it', () => {
    const script = 'nft flush ruleset 2>/dev/null; exec /usr/bin/python3 -c "$0"';
    assert.equal(outputOf(['sh', '-c', script, boundCalls]), 'connected\nrefused\nrefused\n');
  });

  it('is told that a mirror on this machine is out of reach, and keeps its exit code', () => {
    const output = outputOf(['node', '-e', `fetch('http://127.0.0.1:8000')`]);
    assert.match(output, /code 1\b[^]*ECONNREFUSED[^]*use a proxy or mirror on another machine/);
  });

  it('has no network without pasta, and a failed download names the package', () => {
    const hidePasta = `mount --bind /dev/null '${findProgram('pasta')}'`;
    const output = outputOf(['node', '-e', `fetch('http://mirror.test')`], hidePasta);
    assert.match(output, /the build had no network, because pasta cannot be found: apt-get install passt/);
    assert.equal(complaintsIn(output, 'build')[0]?.kind, 'network');
  });

  it('runs without a network where pasta fails', () => {
    const output = outputOf(['node', '-e', calls], 'mount -t tmpfs empty /dev/net');
    assert.deepEqual(Object.values(JSON.parse(output) as object), Array(8).fill('refused'));
  });
});
