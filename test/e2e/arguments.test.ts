/** No argument that changes what seems to be tested is dropped: it acts, or the command fails. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jepsenCommand } from '../../harness/cli/jepsen/jepsen.ts';
import { settingsIn } from '../../harness/cli/jepsen/flags.ts';
import { openTarget } from '../../harness/targets/index.ts';
import { runCommand, type CommandResult } from '../command.ts';
import { itLong } from '../depth.ts';
import { english } from '../english.ts';
import { temporaryFolder } from './folder.ts';

const program = 'test/submissions/eventual-node';
const ownTest = 'test/examples/gallery/redis-fsync.ordeal.ts';
const broadcast = 'test/submissions/maelstrom-broadcast';

describe("a command's arguments", () => {
  const folder = temporaryFolder();
  const run = (line: string, ...more: readonly string[]): Promise<CommandResult> =>
    runCommand([...line.split(' '), ...more]);
  const oneSeed = '--seeds 1 --seed 1 --jobs 1 --time-limit 2';

  const paths: Readonly<Record<string, object>> = {
    [program]: { submission: program },
    [`${program}/submission.json`]: { submission: `${program}/submission.json` },
    [ownTest]: { system: ownTest },
    [`${broadcast} --seed 1 -- --seed`]: { submission: broadcast, seed: 1, args: ['--seed'] },
    [`${broadcast} -- -v`]: { submission: broadcast, args: ['-v'] },
    [`${broadcast} -- \u2013v`]: { submission: broadcast, args: ['\u2013v'] },
    [`${broadcast}/broadcast.py --challenge 3a`]: { maelstrom: `${broadcast}/broadcast.py`, challenge: '3a' },
    [`--maelstrom node -- ${ownTest}`]: { maelstrom: 'node', args: [ownTest] },
  };
  for (const [line, settings] of Object.entries(paths))
    it(`select what to test in jepsen ${line}`, () => {
      const command = jepsenCommand().action(() => undefined);
      assert.deepEqual(settingsIn(command.parse(line.split(' '), { from: 'user' })), settings);
    });

  const rejected: Readonly<Record<string, RegExp>> = {
    [`sim ${program} --model quorum`]: /both \S+ and --model quorum say what to test/,
    [`sim ${program} ${broadcast}`]: /too many arguments/,
    'sim --system postgresql --set standby=synchronous': /sim does not support [^]*jepsen -- --system/,
    'sim --model raft 100': /'100' is not the value of any flag/,
    [`jepsen --bin ${broadcast}/broadcast.py -w broadcast \u2013-nemesis partition`]:
      /Type --nemesis instead/,
    [`sim ${broadcast} \u2014time\u2011limit 2`]: /Type --time-limit instead/,
    'sim --model raft --challenge 3a': /--challenge applies only to Maelstrom programs/,
    'sim --model raft --bug votes-twice --bug truncates-always': /one planted bug/,
    'sim --guarantee sequential merge a.json': /--guarantee does not apply to merge/,
    [`jepsen ${program}/store.mjs`]: /is neither a folder/,
    'jepsen --model raft --rules {}': /--rules describes a submission/,
    [`jepsen ${broadcast} --rules {}`]: /cannot be used with --rules/,
    'jepsen --model raft --test stale-read --torn-writes': /omit --torn-writes/,
    'jepsen --model raft --bug log-not-persisted --faults pause': /cannot act with --faults pause/,
    'grade --rubric no-such.yaml calibrate': /no-such\.yaml/,
    'check --list test/samples/stale-read.edn': /--list checks nothing/,
  };
  for (const [line, message] of Object.entries(rejected))
    it(`are rejected in ${line}`, async () => {
      const { code, stderr } = await run(line);
      assert.equal(code, 254, stderr);
      assert.match(stderr, message);
    });

  it('reach a subcommand from before its name', async () => {
    await run('grade --jobs 1 --out', join(folder(), 'made'), 'init');
    assert.ok(existsSync(join(folder(), 'made', 'rubric.yaml')));
  });

  it('simulate the program at a path, and say which options it never gets', async () => {
    const { code, stderr } = await run(
      `sim ${program} ${oneSeed} --faults none --set sync=digest --set syncInterval=100`,
    );
    assert.equal(code, 0, stderr);
    assert.deepEqual(stderr.match(/--set \S+(?= is not passed)/g), ['--set sync=digest']);
  });

  it('get a warning if they are replaced, or if their bug does not show', async () => {
    const { code, stderr } = await run(
      `sim --model raft ${oneSeed} --bug stale-leader-read --faults kill --faults none`,
    );
    assert.equal(code, 0, stderr);
    assert.match(
      stderr,
      /--faults none replaces --faults kill\n[^]*stale-leader-read was not revealed: .*partitioned/,
    );
  });

  itLong('are not advised if the run had them', async () => {
    const { stderr } = await run(`sim --model raft ${oneSeed} --bug lease-too-long --faults none`);
    assert.match(stderr, /was not revealed: .*partitioned\n/);
  });

  it('are no assumption if clients act on them', async () => {
    const set = ['level=ALL', 'handoff=on'];
    const { assumptions = [] } = await openTarget({
      submission: 'test/submissions/quorum-node-forgets',
      set,
    });
    assert.deepEqual(
      english(assumptions)
        .join()
        .match(/--set \S+/g),
      ['--set handoff=on'],
    );
  });

  itLong('cannot change a replay, which adds nothing to what is stored', async () => {
    const planted = '--model crdt --bug decrements-in-same-map';
    assert.equal((await run(`sim ${planted} ${oneSeed} --out`, folder())).code, 1);
    const file = join(folder(), 'copy.json');
    const stored = readFileSync(join(folder(), 'latest', 'scenario.json'), 'utf8');
    const replay = (flags: string): Promise<CommandResult> =>
      run(`sim ${flags} --replay`, file, '--out', folder());
    writeFileSync(file, stored);
    assert.equal((await replay(`${planted} --workload counter --seed 1 --jobs 1 --no-shrink`)).code, 1);
    const changed = await replay(`${program} --seeds 9 --set sync=delta`);
    assert.equal(changed.code, 254);
    assert.match(changed.stderr, /omit --seeds 9 --set sync=delta,/);
    const replaced = await replay(program);
    assert.equal(replaced.code, 254);
    assert.match(replaced.stderr, /--model crdt.*--submission /s);
    // As flags, this bug and the stored type would be rejected.
    writeFileSync(file, stored.replace('decrements-in-same-map', 'lww-by-arrival'));
    assert.match((await replay('--json --jobs 1')).stdout, /"failures": ?\[\]/);
  });
});
