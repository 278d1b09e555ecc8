/** Failing disks under a write-ahead log, with and without its classic mistakes. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../command.ts';
import { itFurther } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { missingForPowerLoss } from '../../../harness/runtime/power/unplug.ts';
import { missingProgram, needs } from '../../programs.ts';

const args = ['{host}', '{port}', '{dataDir}'];
const languages = {
  JavaScript: { run: ['node', 'log.mjs', ...args] },
  Python: { run: ['python3', 'log.py', ...args] },
  Go: { build: ['go', 'build', '-o', 'log', 'log.go'], run: ['./log', ...args] },
};
type Language = keyof typeof languages;

/** Each with the fault that shows it, and what the account then says. */
const mistakes = {
  'ignores-sync-error': ['disk-error', /a sync of "log" failed with EIO, .* and the node went on/],
  'ignores-full-disk': [
    'disk-full',
    /the disk became full in the middle of a write to "log", and the node went on/,
  ],
  'no-folder-sync': ['disk', /whose folder had not been synced/],
  'corrupt-is-end': ['corrupt', /(byte \d+ of "log" was flipped|of "log" were zeroed), and the node went on/],
} as const;

describe('a log on a failing disk', () => {
  const folder = temporaryFolder();

  async function run(command: 'sim' | 'jepsen', language: Language, mistake: string, ...flags: string[]) {
    const rules = JSON.stringify({ ...languages[language], env: { MISTAKE: mistake } });
    const subject = ['--submission', 'test/harness/faults/logs', '--rules', rules];
    const campaign = command === 'sim' ? ['--jobs', '1', '--fail-fast', '--no-shrink'] : [];
    const ran = await runCommand([
      command,
      ...subject,
      ...campaign,
      '--seed',
      '1',
      '--out',
      folder(),
      ...flags,
    ]);
    return { code: ran.code, said: (ran.stdout + ran.stderr).replaceAll(/\s+/g, ' ') };
  }

  const stoppedIn = (): boolean =>
    readFileSync(join(folder(), 'latest/history.jsonl'), 'utf8').includes('"stopped"');
  function scheduleOf(...entries: object[]): string[] {
    const file = join(folder(), 'schedule.json');
    writeFileSync(file, JSON.stringify(entries));
    return ['--schedule', file];
  }

  const tearing = [
    '--faults',
    'disk',
    '--torn-writes',
    '--fault-interval',
    '0.3',
    '--rate',
    '100',
    '--seeds',
    '20',
  ];
  const short = ['--time-limit', '3', '--fault-interval', '0.5', '--rate', '40'];

  for (const [mistake, [fault, account]] of Object.entries(mistakes)) {
    it(`is found out in the simulator if it ${mistake}, and the account says how`, async () => {
      const { code, said } = await run('sim', 'JavaScript', mistake, '--faults', fault, '--seeds', '5');
      assert.equal(code, 1, said);
      assert.match(said, account);
    });

    for (const language of ['JavaScript', 'Python', 'Go'] as const)
      itFurther(`is found out by its claim within 20 seeds in ${language} if it ${mistake}`, async () => {
        const { code, said } = await run('sim', language, mistake, '--seeds', '20');
        assert.equal(code, 1, said);
      });
  }

  for (const language of ['JavaScript', 'Python', 'Go'] as const)
    itFurther(
      `is found out within 20 seeds of torn writes in ${language} if it has no checksum`,
      async () => {
        const { code, said } = await run('sim', language, 'no-checksum', ...tearing);
        assert.equal(code, 1, said);
      },
    );

  it('is found out by torn writes if it has no checksum', async () => {
    const { code, said } = await run(
      'sim',
      'JavaScript',
      'no-checksum',
      '--faults',
      'disk',
      '--torn-writes',
      '--seeds',
      '20',
    );
    assert.equal(code, 1, said);
  });

  it('passes if it stops, also where the faults overlap', async () => {
    const { code, said } = await run('sim', 'JavaScript', 'none', '--profile', 'disks', '--seeds', '8');
    assert.equal(code, 0, said);
  });

  it('needs the sync of its folder in Python too, and passes with it', async function () {
    needs(this, missingProgram('python3'));
    const flags = ['--faults', 'disk', '--seeds', '1', ...short];
    const wrong = await run('sim', 'Python', 'no-folder-sync', ...flags);
    const right = await run('sim', 'Python', 'none', ...flags);
    assert.deepEqual([wrong.code, right.code], [1, 0], wrong.said + right.said);
  });

  it('is tested at its system calls if it is written in Python', async function () {
    needs(this, [...missingProgram('python3'), ...missingProgram('cc')]);
    const flags = ['--faults', 'disk-error', '--seeds', '5', ...short];
    const { code, said } = await run('sim', 'Python', 'ignores-sync-error', ...flags);
    assert.equal(code, 1, said);
    assert.match(said, mistakes['ignores-sync-error'][1]);
  });

  it('stalls if it is one of three nodes, and the others cannot serve without it', async () => {
    const forwards = { run: ['node', 'forward.mjs', '{port}', '{peerUrlList}'] };
    const rules = { model: 'raft', nodes: 3, processes: [languages.JavaScript, forwards, forwards] };
    const flags = [
      '--rules',
      JSON.stringify(rules),
      '--faults',
      'disk-full',
      '--seeds',
      '1',
      '--time-limit',
      '2',
      '--rate',
      '4',
    ];
    const { code, stdout } = await runCommand([
      'sim',
      'test/harness/faults/logs',
      '--seed',
      '1',
      '--no-shrink',
      '--no-store',
      ...flags,
    ]);
    assert.equal(code, 1, stdout);
    assert.match(stdout, /no write succeeded at n1, n2 and n3/);
  });

  it('has no verdict if the fault finds nothing to act on', async () => {
    const schedule = scheduleOf({
      fault: 'corrupt',
      atMs: 1000,
      durationMs: 300,
      params: { files: '*.wal' },
    });
    const { code, said } = await run('sim', 'JavaScript', 'none', ...schedule, '--seeds', '2');
    assert.equal(code, 2, said);
    assert.match(said, /corrupt/);
  });

  it('keeps the end of its file, even if a schedule says otherwise', async () => {
    const schedule = scheduleOf({
      fault: 'corrupt',
      atMs: 1000,
      durationMs: 300,
      params: { how: 'truncate' },
    });
    const { code, said } = await run('sim', 'JavaScript', 'none', ...schedule, '--seeds', '2');
    assert.equal(code, 254, said);
    assert.match(said, /cannot be told from a power loss/);
  });

  it('is told what was not tested if it claims only to survive a power loss', async () => {
    const rules = ['--rules', '{"survivesDiskFaults": false}', '--seeds', '1', '--no-store'];
    const { stdout } = await runCommand(['sim', 'test/harness/faults/logs', '--seed', '1', ...rules]);
    assert.match(
      stdout.replaceAll(/\s+/g, ' '),
      /not tested: .*errors of the disk, a full disk and corrupt files/,
    );
  });

  describe('on real processes', () => {
    beforeEach(function () {
      needs(this, missingForPowerLoss());
    });

    it('passes if it stops', async () => {
      // Each start rewrites the log in one write, which is spared. So the corruption comes before any restart.
      const schedule = scheduleOf(
        { fault: 'corrupt', atMs: 2000, durationMs: 1000 },
        { fault: 'disk-error', atMs: 5000, durationMs: 4000 },
        { fault: 'disk-full', atMs: 11_000, durationMs: 4000 },
      );
      const { code, said } = await run('jepsen', 'JavaScript', 'none', ...schedule, '--time-limit', '15');
      assert.equal(code, 0, said);
      assert.ok(stoppedIn());
    });

    it('stops a reference node, and Raft goes on', async () => {
      // Damage to any other file, or to the last write, need not stop it.
      const params = { nodes: ['n1'], files: 'journal', sparesEnd: true };
      const schedule = scheduleOf({ fault: 'corrupt', atMs: 3000, durationMs: 2000, params });
      const flags = ['--nodes', '3', ...schedule, '--time-limit', '5', '--seed', '1', '--out', folder()];
      const { code, stdout, stderr } = await runCommand(['jepsen', '--model', 'raft', ...flags]);
      assert.equal(code, 0, stdout + stderr);
      assert.ok(stoppedIn());
    });

    for (const [mistake, [fault, account]] of Object.entries(mistakes))
      it(`is found out if it ${mistake}`, async () => {
        const flags = [
          '--faults',
          fault,
          '--time-limit',
          '8',
          '--fault-interval',
          '2',
          '--guarantee',
          'linearizable',
        ];
        const { code, said } = await run('jepsen', 'JavaScript', mistake, ...flags);
        assert.equal(code, 1, said);
        assert.match(said, account);
      });
  });
});
