/** Makes Node on Linux behave as on macOS, in the respects that Ordeal depends on. It follows the manual pages of macOS. */
const childProcess = require('node:child_process');
const fs = require('node:fs');
const net = require('node:net');
const { imitate, systemError } = require('./imitate.cjs');

const { readdirSync, readFileSync } = fs;
const { spawnSync } = childProcess;
imitate('darwin', __filename);

// There is no /proc.
for (const name of [
  'readFileSync',
  'readdirSync',
  'readlinkSync',
  'existsSync',
  'writeFileSync',
  'openSync',
]) {
  const real = fs[name];
  fs[name] = (path, ...rest) => real(/^\/proc(\/|$)/.test(String(path)) ? `/missing${path}` : path, ...rest);
}

// Signalling a group that has only zombies fails with EPERM.
const kill = process.kill.bind(process);
process.kill = (id, signal) => {
  const states = id < 0 ? statesOfGroup(-id) : [];
  if (states.length > 0 && states.every((state) => state === 'Z')) throw systemError('EPERM', 'kill');
  return kill(id, signal);
};

function statesOfGroup(group) {
  return readdirSync('/proc').flatMap((id) => {
    try {
      const stat = readFileSync(`/proc/${Number(id)}/stat`, 'latin1');
      const [state, , own] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      return Number(own) === group ? [state] : [];
    } catch {
      return [];
    }
  });
}

// `ps` and `netstat` are those of BSD.
childProcess.spawnSync = (program, args, options) => {
  if (program === 'netstat') return { status: 0, stdout: netstat() };
  return spawnSync(
    program,
    program === '/bin/ps' ? args.map((arg) => (arg === '-E' ? 'e' : arg)) : args,
    options,
  );
};

function netstat() {
  const lines = readFileSync('/proc/net/tcp', 'utf8').trim().split('\n').slice(1);
  const rows = lines.map((line) => {
    const [, local, , state] = line.trim().split(/ +/);
    const port = Number.parseInt(local.split(':')[1], 16);
    return `tcp4  0  0  127.0.0.1.${port}  *.*  ${state === '0A' ? 'LISTEN' : 'TIME_WAIT'}`;
  });
  return ['Active Internet connections (including servers)', ...rows].join('\n');
}

// The loopback interface has one address.
const { listen } = net.Server.prototype;
net.Server.prototype.listen = function (...args) {
  if (!/^127\.(?!0\.0\.1$)/.test(String(args[0]?.host ?? args[1]))) return listen.apply(this, args);
  process.nextTick(() => this.emit('error', systemError('EADDRNOTAVAIL', 'listen')));
  return this;
};

// A sync flushes the drive's cache (F_FULLFSYNC).
for (const name of ['fsync', 'fdatasync']) {
  const real = fs[name];
  fs[name] = (file, done) => real(file, (error) => setTimeout(done, 20, error));
}
require('node:module').syncBuiltinESMExports();
