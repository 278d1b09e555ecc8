/**
 * Runs as the first process of new namespaces, which stand for a teacher's machine. A second network namespace stands for
 * the internet. Builds a program that calls the servers of both, and prints what it printed, or why it failed.
 */
import { execFileSync, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { messageOf } from '../../../../harness/contract/exit.ts';
import { build } from '../../../../harness/targets/submission/build.ts';

const [folder, ...command] = process.argv.slice(2) as [string, ...string[]];
const shell = (script: string): unknown => execFileSync('sh', ['-e', '-c', script]);

const mirror = `require('http').createServer((_, reply) => reply.end('package')).listen(80, () => console.log('up'))`;
const internet = spawn('unshare', ['--net', process.execPath, '-e', mirror]);
await once(internet.stdout, 'data');
writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.53\n');
// The second pair has no carrier, like an idle Docker bridge.
shell(`ip link add uplink type veth peer name router netns ${internet.pid}
ip address add 198.51.100.2/24 dev uplink
ip link set uplink up
ip route add default via 198.51.100.1
nsenter -t ${internet.pid} -n sh -e -c 'ip address add 198.51.100.1/24 dev router; ip address add 203.0.113.9/32 dev router
  ip link set router up; ip link set lo up'
ip link add idle type veth peer name unused
ip address add 172.31.0.1/24 dev idle
ip link set idle up
mount --bind '${join(folder, 'resolv.conf')}' /etc/resolv.conf`);

for (const address of [{ port: 8000 }, { path: '\0teacher' }])
  await once(createServer((_, reply) => reply.end('secret')).listen(address), 'listening');

// Answers every question of type A with the mirror's address.
const resolver = createSocket('udp4').on('message', (query, { port, address }) => {
  const end = query.indexOf(0, 12) + 5;
  const isForAddress = query.readUInt16BE(end - 4) === 1;
  const header = [query[0]!, query[1]!, 0x81, 0x80, 0, 1, 0, Number(isForAddress), 0, 0, 0, 0];
  const answer = isForAddress ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 203, 0, 113, 9] : [];
  resolver.send(Buffer.from([...header, ...query.subarray(12, end), ...answer]), port, address);
});
await once(resolver.bind(53, '127.0.0.53'), 'listening');

const submission = { folder: join(folder, 'class', 'ana'), manifest: { name: 'ana', build: command } };
mkdirSync(submission.folder, { recursive: true });
const run = join(folder, 'runs', '1');
const printed = await build({ submission, folder: run, isSandboxed: true }).then(
  () => readFileSync(join(run, 'nodes', 'build.log'), 'utf8'),
  messageOf,
);
process.stdout.write(printed, () => process.exit(0));
