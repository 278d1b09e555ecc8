/**
 * Bad input fails immediately, with what was wrong, what was expected and what to do, and never with a stack trace.
 */
import assert from 'node:assert/strict';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { spawnSync } from 'node:child_process';
import { Option } from 'commander';
import { correctedLine } from '../../harness/cli/forgottenDashes.ts';
import { runCommand, startCommand } from '../command.ts';
import { temporaryFolder } from './folder.ts';

describe('bad input', () => {
  const folder = temporaryFolder();

  const rejected: readonly (readonly [string, readonly string[], RegExp])[] = [
    [
      'an unknown model, with a suggestion',
      ['jepsen', '--model', 'rafft'],
      /unknown model 'rafft'.*mean 'raft'/s,
    ],
    ['no model', ['jepsen'], /--model is missing.*raft.*--submission/s],
    ['no arguments, with the help text', [], /^Usage: npm run COMMAND/],
    ['no command', ['--model', 'raft'], /a command is missing.*jepsen/s],
    ['a misspelt command', ['chek'], /'chek'. Did you mean 'check'\?/],
    [
      'an unknown flag, with a suggestion',
      ['jepsen', '--model', 'raft', '--nodess', '3'],
      /--nodess.*--nodes/s,
    ],
    ['a flag with one dash', ['jepsen', '-model', 'raft'], /'-model'\n\(Did you mean --model\?\)/],
    [
      'a missing schedule file',
      ['jepsen', '--model', 'raft', '--schedule', 'no.json'],
      /there is no file no\.json/,
    ],
    [
      'a missing submission folder',
      ['grade', 'no-such-folder'],
      /no such file or folder: \S+no-such-folder$/m,
    ],
    ['a non-numeric value', ['jepsen', '--model', 'raft', '--nodes', 'many'], /many.*whole number/s],
    ['a value out of range', ['jepsen', '--model', 'raft', '--time-limit', '-3'], /seconds/],
    [
      'an unknown value of an option',
      ['jepsen', '--model', 'raft', '--set', 'reads=wrong'],
      /reads.*read-index/s,
    ],
    ['an unknown option', ['jepsen', '--model', 'raft', '--set', 'raeds=leader'], /raeds.*reads/s],
    ['an unknown fault', ['jepsen', '--model', 'raft', '--faults', 'partition,kil'], /kil.*kill/s],
    ['an unknown workload', ['jepsen', '--model', 'raft', '--workload', 'regster'], /register/],
    ['an unknown guarantee', ['jepsen', '--model', 'raft', '--guarantee', 'linearisable'], /linearizable/],
    ['an unknown bug', ['jepsen', '--model', 'raft', '--bug', 'ack-before-comit'], /ack-before-commit/],
    ['an extra argument', ['jepsen', '--model', 'raft', 'now'], /too many arguments: 'now'/],
    ['an extra argument of two lines', ['doctor', '.', 'a\nb'], /as in a,b\n\(--help/],
    ['a list with a space', ['bench', '--compare', 'raft,', 'quorum'], /too many arguments: 'quorum'.*a,b/],
    ['a misspelt jepsen subcommand', ['jepsen', 'lst'], /'lst'.*mean 'list'/],
    ['a value without its flag', ['jepsen', 'raft'], /'raft' is not the value of any flag.*--model raft/],
    ['an unknown model in the simulator', ['sim', '--model', 'rafft', '--seeds', '1'], /raft/],
    ['a missing history file', ['check', 'no-such-file.jsonl'], /no-such-file\.jsonl/],
  ];
  for (const [name, args, expected] of rejected) {
    it(`${name}: exit 254`, async () => {
      const { code, stdout, stderr } = await runCommand([...args]);
      assert.equal(code, 254, stderr);
      assert.match(stderr, expected);
      assert.doesNotMatch(stderr, /^ {4}at /m);
      assert.equal(stdout, '');
    });
  }

  it('flags without -- : exit 254 with the corrected line', () => {
    const { status, stderr } = spawnSync('npm', ['run', 'jepsen', '--model', 'raft', '--time-limit', '3'], {
      encoding: 'utf8',
    });
    assert.equal(status, 254, stderr);
    assert.match(stderr, /npm run jepsen -- --model raft --time-limit 3/);
  });

  it('values whose flags are ambiguous become placeholders in the corrected line', () => {
    const flags = [new Option('--model <name>'), new Option('--json')];
    for (const name of ['nodes', 'rate']) flags.push(new Option(`--${name} <n>`).argParser(Number));
    const environment = { npm_config_model: 'true', npm_config_nodes: 'true', npm_config_rate: 'true' };
    const line = correctedLine('jepsen', flags, ['raft', '3', '9'], environment);
    assert.equal(line, 'npm run jepsen -- --model raft --nodes <n> --rate <n>');
    assert.equal(correctedLine('jepsen', flags, [], { npm_config_json: 'true' }), null);
  });

  it('a file as the output folder: exit 254 before anything is started', async () => {
    const file = join(folder(), 'a-file');
    writeFileSync(file, '');
    for (const args of [['jepsen', '--model', 'raft'], ['bench']])
      for (const out of [file, join(file, 'runs')]) {
        const { code, stderr } = await runCommand([...args, '--out', out]);
        assert.equal(code, 254, stderr);
        assert.match(stderr, /cannot be written.*it is a file.*--out/s);
        assert.doesNotMatch(stderr, /^ {4}at /m);
      }
  });

  it('a command run in or below a program’s folder uses that program', () => {
    const manifest = join(folder(), 'submission.json');
    const below = join(folder(), 'src');
    writeFileSync(manifest, '{ "name": "mine", "model": "raftt", "run": ["./node"] }');
    mkdirSync(below);
    for (const cwd of [folder(), below]) {
      const line = [resolve('harness/cli/start.js'), 'jepsen'];
      const { status, stderr } = spawnSync(process.execPath, line, { cwd, encoding: 'utf8' });
      assert.equal(status, 254);
      assert(stderr.startsWith(`error: ${realpathSync(manifest)}:\n  model "raftt" is unknown`), stderr);
    }
  });

  it('a corrupt line of a history: exit 254 with file and line', async () => {
    const file = join(folder(), 'history.jsonl');
    const good = '{"index":0,"timeNs":1,"process":0,"type":"invoke","f":"read","key":"k","value":null}';
    writeFileSync(file, `${good}\n{"index":1,"timeNs"\n${good}\n`);
    const { code, stderr } = await runCommand(['check', file]);
    assert.equal(code, 254, stderr);
    assert.match(stderr, /history\.jsonl.*2/s);
  });

  it('a port that is in use: exit 255, naming the port', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as { port: number };
    try {
      const { code, stderr } = await runCommand([
        'node',
        '--model',
        'raft',
        '--id',
        '1',
        '--port',
        String(port),
      ]);
      assert.equal(code, 255, stderr);
      assert.match(stderr, new RegExp(String(port)));
      assert.doesNotMatch(stderr, /^ {4}at /m);
    } finally {
      await new Promise((resolve) => server.close(resolve));
    }
  });

  it('a closed stdout pipe: exit 255, not 1 as for a violation', () => {
    const line = '"$0" harness/cli/start.js jepsen list | true; exit ${PIPESTATUS[0]}';
    const { status, stderr } = spawnSync('bash', ['-c', line, process.execPath], { encoding: 'utf8' });
    assert.deepEqual({ status, stderr }, { status: 255, stderr: '' });
  });

  it('stdout on a full disk: exit 255 in one line', () => {
    const line = '"$0" harness/cli/start.js check test/samples/stale-read.edn >/dev/full';
    const { status, stderr } = spawnSync('sh', ['-c', line, process.execPath], { encoding: 'utf8' });
    assert.equal(status, 255);
    assert.match(stderr, /^error: system call failed: ENOSPC: no space left on device, write\n$/);
  });

  it('a deleted working directory: exit 255 in one line', () => {
    const program = resolve('harness/cli/start.js');
    const line = 'mkdir gone && cd gone && rmdir ../gone && exec "$0" "$1" check runs/latest';
    const args = ['-c', line, process.execPath, program];
    const { status, stderr } = spawnSync('sh', args, { cwd: folder(), encoding: 'utf8' });
    assert.deepEqual(
      { status, stderr },
      {
        status: 255,
        stderr: 'error: the current directory no longer exists: change to another one\n',
      },
    );
  });

  it('a missing TMPDIR: exit 255 in one line', async () => {
    const node = ['node', '--model', 'raft', '--id', '1', '--port', '0'];
    const { code, stderr } = await startCommand(node, { ...process.env, TMPDIR: '/nowhere' }).ended;
    assert.equal(code, 255);
    assert.match(stderr, /^error: system call failed: ENOENT: .* '\/nowhere\/[^\n]*\n$/);
  });

  it('jepsen list shows all names, or one model, or suggests its name', async () => {
    const [all, one, misspelt] = await Promise.all(
      [[], ['quorum'], ['qorum']].map((name) => runCommand(['jepsen', 'list', ...name])),
    );
    assert.match(all?.stdout ?? '', /^models\n {2}raft, /);
    assert.match(one?.stdout ?? '', /^quorum: .*\n {2}claims /);
    assert.doesNotMatch(one?.stdout ?? '', /^eventual: /m);
    assert.match(misspelt?.stderr ?? '', /mean 'quorum'/);
  });

  it('--help of every command shows examples and exits with 0', async () => {
    for (const command of ['jepsen', 'sim', 'check', 'node', 'cluster', 'bench-harness']) {
      const args = command === 'sim' ? ['help', command] : [command, '--help'];
      const { code, stdout } = await runCommand(args);
      assert.equal(code, 0);
      assert.match(stdout, /Examples?:/, command);
    }
  });
});
